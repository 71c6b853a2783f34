// RecordSink is the interface for storing the records of a node durably. Its calls block.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class RecordSink {
 public:
  RecordSink() = default;
  RecordSink(const RecordSink&) = delete;
  RecordSink& operator=(const RecordSink&) = delete;
  virtual ~RecordSink() = default;

  // Appends either all of `records` or none. The caller encodes the records first, so that only
  // bytes are passed between threads.
  [[nodiscard]] virtual Result<void> append(std::span<const std::string> records,
                                            Epoch epoch = {}) = 0;
  // Abandons the write that is in progress, without blocking. Returns false if the sink cannot do
  // that, in which case the caller must wait for the write to finish.
  [[nodiscard]] virtual bool abandon() { return false; }

  // Returns the encoding in which records must be appended.
  [[nodiscard]] virtual std::uint32_t encoding() const = 0;
  // Returns the location of the records, for use in messages.
  [[nodiscard]] virtual const std::string& path() const = 0;
};

}  // namespace meseta
