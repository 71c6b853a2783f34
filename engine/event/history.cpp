#include "engine/event/history.hpp"

#include "engine/base/crc32c.hpp"

namespace meseta {

namespace {

constexpr std::string_view kMagic = "MESETAH\n";

// The type of a record, which is the first value encoded in the record.
enum class RecordType : std::uint8_t { Head, Event, End };

void put_u32(std::string& bytes, std::uint32_t value) {
  for (unsigned shift = 0; shift < 32; shift += 8) bytes += static_cast<char>(value >> shift);
}

std::uint32_t get_u32(std::string_view bytes) {
  std::uint32_t value = 0;
  for (unsigned i = 0; i < 4; ++i) {
    value |= std::uint32_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
  }
  return value;
}

}  // namespace

HistoryWriter::HistoryWriter(Sink& sink, const HistoryHead& head) : sink_(sink) {
  std::string start(kMagic);
  put_u32(start, kEncoding);
  sink_.write(start);
  encoder_.encode(RecordType::Head);
  encoder_.encode(head);
  encoder_.encode(kEncoding);
  flush_record();
}

void HistoryWriter::flush_record() {
  CHECK(record_.size() <= kHistoryRecordMax);
  std::string frame;
  put_u32(frame, static_cast<std::uint32_t>(record_.size()));
  put_u32(frame, crc32c(record_));
  sink_.write(frame);
  sink_.write(record_);
  record_.clear();
}

void HistoryWriter::event(Time now, NodeId target, const Event& event) {
  encoder_.encode(RecordType::Event);
  encoder_.encode(now);
  encoder_.encode(target);
  encoder_.encode(event.session);
  encoder_.encode(event.from);
  encoder_.put_word(event.kind());
  encode_body(encoder_, event.body);
  flush_record();
}

void HistoryWriter::end(const HistoryEnd& end) {
  encoder_.encode(RecordType::End);
  encoder_.put_word(end.events);
  encoder_.put_word(end.digest.high());
  encoder_.put_word(end.digest.low());
  flush_record();
}

std::optional<std::string_view> HistoryReader::record() {
  const auto torn = [this](const char* what) {
    damage_ = "record " + std::to_string(records_) + ": " + what;
    left_ = {};
    return std::nullopt;
  };
  if (left_.empty()) return torn("missing; the file ends without a closing record");
  if (left_.size() < 8) return torn("torn");
  const std::uint32_t size = get_u32(left_);
  const std::uint32_t crc = get_u32(left_.substr(4));
  if (size > kHistoryRecordMax || size > left_.size() - 8) return torn("torn");
  const std::string_view bytes = left_.substr(8, size);
  if (crc32c(bytes) != crc) return torn("wrong checksum");
  left_.remove_prefix(8 + size);
  ++records_;
  return bytes;
}

Result<HistoryHead> HistoryReader::head() {
  if (!left_.starts_with(kMagic))
    return refuse("not a history file; expected a file that begins with MESETAH");
  left_.remove_prefix(kMagic.size());
  if (left_.size() < 4) return refuse("not a history file; the file ends before the version");
  const std::uint32_t version = get_u32(left_);
  if (version < kOldestEncoding || version > kEncoding) {
    return refuse("unsupported history version " + std::to_string(version) + "; expected " +
                  std::to_string(kOldestEncoding) + " to " + std::to_string(kEncoding));
  }
  decoder_ = Decoder(version);
  left_.remove_prefix(4);
  const auto bytes = record();
  if (!bytes) return refuse(damage_);
  decoder_.feed(*bytes);
  RecordType type{};
  HistoryHead head{.encoding = version};
  decoder_.decode(type);
  decoder_.decode(head);
  // The record ends with a second copy of the version. Unlike the copy at the start of the file,
  // this copy is covered by a checksum.
  std::uint32_t repeated = version;
  visit_since(9, decoder_, "version", repeated);
  if (!decoder_.done() || repeated != version || type != RecordType::Head)
    return refuse("record 0: not a configuration; the file is damaged");
  return head;
}

std::optional<HistoryEvent> HistoryReader::next(Bodies& bodies) {
  if (end_ || !damage_.empty()) return std::nullopt;
  const auto bytes = record();
  if (!bytes) return std::nullopt;
  decoder_.feed(*bytes);
  const auto damaged = [this] {
    damage_ = "record " + std::to_string(records_ - 1) + ": unknown event";
    return std::nullopt;
  };
  RecordType type{};
  decoder_.decode(type);
  if (type == RecordType::End) {
    HistoryEnd end;
    end.events = decoder_.get_word();
    const std::uint64_t high = decoder_.get_word();
    end.digest = Digest(high, decoder_.get_word());
    if (!decoder_.done()) return damaged();
    end_ = end;
    return std::nullopt;
  }
  HistoryEvent read;
  decoder_.decode(read.now);
  decoder_.decode(read.target);
  decoder_.decode(read.event.session);
  decoder_.decode(read.event.from);
  const std::uint64_t kind = decoder_.get_word();
  if (type != RecordType::Event || !decoder_.ok()) return damaged();
  read.event.body = decode_body(decoder_, kind, bodies);
  if (!read.event.body) return damaged();
  return read;
}

}  // namespace meseta
