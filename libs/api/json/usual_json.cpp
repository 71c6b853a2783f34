#include "api/json/usual_json.hpp"

#include <google/protobuf/io/coded_stream.h>

#include <bit>
#include <cstdint>
#include <cstring>
#include <utility>
#include <vector>

#include "api/json/json_type.hpp"
#include "text/base64.hpp"

namespace meseta::api {

namespace {

// Translates JSON into the protobuf wire format. Its functions return false if the JSON needs the
// general parser.
class WireTranslator {
 public:
  explicit WireTranslator(std::vector<std::uint8_t>& buffer) : buffer_(buffer) {}

  [[nodiscard]] std::size_t size() const { return size_; }

  bool put_members(const simdjson::dom::element& json, const JsonType& type) {
    simdjson::dom::object object;
    if (json.get(object) != simdjson::SUCCESS) return false;
    for (const auto [name, value] : object) {
      const JsonType::Field* const field = type.find(name);
      if (field == nullptr || value.is_null()) continue;
      if (!(field->is_repeated ? put_list(value, *field) : put_value(value, *field))) return false;
    }
    return true;
  }

 private:
  using Coded = google::protobuf::io::CodedOutputStream;
  using Kind = google::protobuf::FieldDescriptor;
  static constexpr std::size_t kNumberBytesMax = 10;

  // Translates a repeated field. Maps are left to the general parser, because errors name a map
  // entry by its position, which the wire format does not preserve.
  bool put_list(const simdjson::dom::element& json, const JsonType::Field& field) {
    simdjson::dom::array list;
    if (field.is_map || json.get(list) != simdjson::SUCCESS) return false;
    for (const simdjson::dom::element item : list) {
      if (!put_value(item, field)) return false;
    }
    return true;
  }

  bool put_value(const simdjson::dom::element& json, const JsonType::Field& field) {
    put_number(field.tag);
    switch (field.kind) {
      case Kind::TYPE_MESSAGE:
        return put_message(json, field.type());
      case Kind::TYPE_STRING:
      case Kind::TYPE_BYTES:
      case Kind::TYPE_ENUM: {
        std::string_view text;
        return json.get(text) == simdjson::SUCCESS && put_text(text, field);
      }
      case Kind::TYPE_DOUBLE: {
        double number = 0;
        if (json.get(number) != simdjson::SUCCESS) return false;
        Coded::WriteLittleEndian64ToArray(std::bit_cast<std::uint64_t>(number),
                                          make_room(sizeof number));
        size_ += sizeof number;
        return true;
      }
      case Kind::TYPE_BOOL: {
        bool truth = false;
        if (json.get(truth) != simdjson::SUCCESS) return false;
        put_number(truth ? 1 : 0);
        return true;
      }
      case Kind::TYPE_INT32:
        return put_integer<std::int32_t, std::int64_t>(json);
      case Kind::TYPE_INT64:
        return put_integer<std::int64_t, std::int64_t>(json);
      case Kind::TYPE_UINT32:
        return put_integer<std::uint32_t, std::uint64_t>(json);
      case Kind::TYPE_UINT64:
        return put_integer<std::uint64_t, std::uint64_t>(json);
      default:
        return false;
    }
  }

  // Translates a nested message. Its length precedes it and usually fits into one byte, so we
  // reserve one byte, and move the content if the length needs more.
  bool put_message(const simdjson::dom::element& json, const JsonType& type) {
    put_number(0);
    const std::size_t begin = size_;
    if (!put_members(json, type)) return false;
    const std::size_t length = size_ - begin;
    if (const std::size_t more = Coded::VarintSize64(length) - 1; more > 0) {
      make_room(more);
      std::memmove(buffer_.data() + begin + more, buffer_.data() + begin, length);
      size_ += more;
    }
    Coded::WriteVarint64ToArray(length, buffer_.data() + begin - 1);
    return true;
  }

  bool put_text(std::string_view text, const JsonType::Field& field) {
    if (field.kind == Kind::TYPE_ENUM) {
      const JsonType::EnumValue* const known = field.find_value(text);
      if (known != nullptr) put_number(static_cast<std::uint64_t>(known->number));
      return known != nullptr;
    }
    if (field.kind == Kind::TYPE_BYTES) {
      const auto bytes = from_base64(text);
      if (bytes) put_bytes(*bytes);
      return bytes.has_value();
    }
    put_bytes(text);
    return true;
  }

  template <class Integer, class Wide>
  bool put_integer(const simdjson::dom::element& json) {
    Wide number = 0;
    if (json.get(number) != simdjson::SUCCESS || !std::in_range<Integer>(number)) return false;
    put_number(static_cast<std::uint64_t>(number));
    return true;
  }

  void put_bytes(std::string_view bytes) {
    put_number(bytes.size());
    std::memcpy(make_room(bytes.size()), bytes.data(), bytes.size());
    size_ += bytes.size();
  }

  void put_number(std::uint64_t number) {
    std::uint8_t* const begin = make_room(kNumberBytesMax);
    size_ += static_cast<std::size_t>(Coded::WriteVarint64ToArray(number, begin) - begin);
  }

  // Makes sure that the buffer has space for `bytes` more bytes, and returns the position at which
  // to write them.
  std::uint8_t* make_room(std::size_t bytes) {
    if (buffer_.size() - size_ < bytes) buffer_.resize(2 * (size_ + bytes));
    return buffer_.data() + size_;
  }

  std::vector<std::uint8_t>& buffer_;
  std::size_t size_ = 0;
};

}  // namespace

bool read_json_fast(const simdjson::dom::element& json, google::protobuf::Message& message) {
  thread_local std::vector<std::uint8_t> wire;
  WireTranslator translator(wire);
  if (!translator.put_members(json, JsonType::of(message))) return false;
  if (message.ParsePartialFromArray(wire.data(), static_cast<int>(translator.size()))) return true;
  message.Clear();  // Parsing fails if the message is nested more deeply than protobuf allows.
  return false;
}

}  // namespace meseta::api
