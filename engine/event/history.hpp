// HistoryWriter is the writer of histories: files with every event of a run, which can be replayed.
//
//     "MESETAH\n"  version (u32)                     once
//     length (u32)  CRC-32C of the bytes (u32)  bytes      per record, all little endian
//
// The first record is the configuration. From version 9 on it ends with the version, to give that a
// checksum. One record for each event follows. The last record, if the run was completed, is the
// closing with the digest. Actions of components are not stored, as they follow from the events. A
// file that ends within a record (a torn tail) is valid up to there.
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

inline constexpr std::uint32_t kHistoryRecordMax = 1U << 28U;  // Bytes.

// The output of a history. A sink that fails does not report it until it is asked.
class Sink {
 public:
  Sink() = default;
  Sink(const Sink&) = delete;
  Sink& operator=(const Sink&) = delete;
  virtual ~Sink() = default;

  virtual void write(std::string_view bytes) = 0;
};

// The input of a run, from which its components can be created again.
struct HistoryHead {
  std::uint64_t seed = 0;
  std::uint64_t features = 0;          // Flags that change behaviour. None are defined.
  std::string configuration;           // The encoded scenario.
  std::uint32_t encoding = kEncoding;  // Of `configuration`. It is that of the history.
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

  // Call this first. Refused if it is not a history, has another version or a damaged head.
  Result<HistoryHead> head();

  // Returns the next event, or nothing at the end. `bodies` must outlive the event.
  std::optional<HistoryEvent> next(Bodies& bodies);

  // The closing, available after the last event unless the tail is torn.
  [[nodiscard]] const std::optional<HistoryEnd>& end() const { return end_; }

  // The reason why reading stopped before the closing. Empty if it did not.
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
