// RecordSink is where the records of a node become durable. Its calls block.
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

  // Appends all of them or none. They are encoded before, so that only bytes pass between threads.
  [[nodiscard]] virtual Result<void> append(std::span<const std::string> records,
                                            Epoch epoch = {}) = 0;
  // Gives up the present write, without blocking. False: the caller must wait for its end.
  [[nodiscard]] virtual bool abandon() { return false; }

  [[nodiscard]] virtual std::uint32_t encoding() const = 0;   // Of its records.
  [[nodiscard]] virtual const std::string& path() const = 0;  // For messages.
};

}  // namespace meseta
