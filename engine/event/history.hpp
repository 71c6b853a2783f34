// HistoryWriter writes a history: a file with every event of a run, from which the run can be
// replayed. The format is:
//
//     "MESETAH\n"  version (u32)                     once
//     length (u32)  CRC-32C of the bytes (u32)  bytes      per record, all little endian
//
// The first record holds the run's configuration. From version 9 on, this record ends with a second
// copy of the version, so that the version is covered by a checksum. One record for each event
// follows. If the run was completed, a closing record with the digest comes last. The actions of
// components are not stored, because they follow from the events. If a file ends in the middle of a
// record (a torn tail), the records before that one are still valid.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/event/bodies.hpp"
#include "engine/event/decoder.hpp"
#include "engine/event/event.hpp"

namespace meseta {

// The maximum size of one record, in bytes.
inline constexpr std::uint32_t kHistoryRecordMax = 1U << 28U;

// The destination to which a history is written. write() reports no errors, so the owner of a sink
// must check the sink for failures separately.
class Sink {
 public:
  Sink() = default;
  Sink(const Sink&) = delete;
  Sink& operator=(const Sink&) = delete;
  virtual ~Sink() = default;

  virtual void write(std::string_view bytes) = 0;
};

// The first record of a history. It has the inputs from which the run's components can be created
// again.
struct HistoryHead {
  std::uint64_t seed = 0;
  // Bit flags that say how the run was simulated: kAssembledFeature and kDirectFeature in
  // backends/sim/world_options.hpp.
  std::uint64_t features = 0;
  std::string configuration;  // The encoded scenario.
  // The version of the encoding of `configuration`, which is the version of the history file.
  std::uint32_t encoding = kEncoding;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("seed", self.seed);
    v("features", self.features);
    v("configuration", self.configuration);
  }
};

struct HistoryEvent {
  Time now;
  NodeId target;
  Event event;
};

struct HistoryEnd {
  std::uint64_t events = 0;
  Digest digest;
};

class HistoryWriter {
 public:
  HistoryWriter(Sink& sink, const HistoryHead& head);

  void event(Time now, NodeId target, const Event& event);
  void end(const HistoryEnd& end);

 private:
  void flush_record();

  Sink& sink_;
  std::string record_;
  Encoder encoder_{record_};
};

class HistoryReader {
 public:
  // The bytes must outlive the reader.
  explicit HistoryReader(std::string_view bytes) : left_(bytes) {}

  // Reads the first record, and must be called before next(). Returns an error if the input is not
  // a history, has an unsupported version, or has a damaged first record.
  Result<HistoryHead> head();

  // Returns the next event, or no value at the end of the history or at a damaged record (see
  // damage()). `bodies` must outlive the event.
  std::optional<HistoryEvent> next(Bodies& bodies);

  // Returns the closing record. It has a value only after next() has reached the end of a complete
  // history.
  [[nodiscard]] const std::optional<HistoryEnd>& end() const { return end_; }

  // Returns why reading stopped before the closing record, or an empty string if no damage has been
  // found.
  [[nodiscard]] const std::string& damage() const { return damage_; }

 private:
  std::optional<std::string_view> record();

  std::string_view left_;
  Decoder decoder_;
  std::optional<HistoryEnd> end_;
  std::string damage_;
  std::uint64_t records_ = 0;
};

}  // namespace meseta
