#include "api/codec/message.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include "api/json/json.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

// Limits on the number of values and objects in a call. Limiting the body size is not enough,
// because a two-byte object can take 200 bytes of memory after parsing, and any other value 50
// bytes. These limits allow an ACCEPT call with 100,000 tasks that has the maximum body size.
constexpr std::size_t kCallValuesMax = 16'000'000;
constexpr std::size_t kCallObjectsMax = 4'000'000;
// A message type with at most this many fields is not counted as an object. Such messages, like
// ids, labels and variables, take little more memory than a string.
constexpr int kSmallTypeFieldsMax = 4;

struct CallSize {
  std::size_t values = 0;
  std::size_t objects = 0;  // How many of the values are objects.
};

// Estimates the number of values and objects in a JSON text. Every value except the outermost
// follows `,`, `[` or `{`, so we count these characters. An empty array or object is thus counted
// twice.
void measure_json(std::string_view text, CallSize& size) {
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '\\') ++i;
    if (c == '"') quoted = !quoted;
    if (!quoted && (c == ',' || c == '[' || c == '{')) ++size.values;
    if (!quoted && c == '{') ++size.objects;
  }
}

// Counts the values and objects in a serialized protobuf message. Each byte that cannot be parsed
// counts as one object. So does each byte from the first protobuf group on, because the API does
// not use groups.
void measure_protobuf(std::string_view bytes, const google::protobuf::Descriptor& type, int depth,
                      CallSize& size) {
  using Format = google::protobuf::internal::WireFormatLite;
  using Input = google::protobuf::io::CodedInputStream;
  Input input(reinterpret_cast<const std::uint8_t*>(bytes.data()), static_cast<int>(bytes.size()));
  std::size_t read = 0;
  while (const std::uint32_t tag = input.ReadTag()) {
    if (depth > Input::GetDefaultRecursionLimit()) break;
    const auto* const field = type.FindFieldByNumber(Format::GetTagFieldNumber(tag));
    if (Format::GetTagWireType(tag) == Format::WIRETYPE_LENGTH_DELIMITED) {
      int length = 0;
      if (!input.ReadVarintSizeAsInt(&length) || !input.Skip(length)) break;
      if (const auto* const inner = field == nullptr ? nullptr : field->message_type()) {
        if (inner->field_count() > kSmallTypeFieldsMax) ++size.objects;
        measure_protobuf(bytes.substr(input.CurrentPosition() - length, length), *inner, depth + 1,
                         size);
      }
    } else if (Format::GetTagWireType(tag) == Format::WIRETYPE_START_GROUP ||
               !Format::SkipField(&input, tag)) {
      break;
    }
    ++size.values;
    read = input.CurrentPosition();
  }
  size.objects += bytes.size() - read;
}

Result<void> check_call_size(std::string_view body, Encoding encoding,
                             const google::protobuf::Descriptor& type) {
  if (body.size() <= kCallObjectsMax) return {};
  CallSize size;
  encoding == Encoding::Json ? measure_json(body, size) : measure_protobuf(body, type, 0, size);
  const auto too_many = [&](const std::string& what, std::size_t most) {
    return refuse("too many " + what + ": expected at most " + std::to_string(most) + " in a " +
                  std::string(type.full_name()));
  };
  if (size.objects > kCallObjectsMax) return too_many("objects", kCallObjectsMax);
  if (size.values > kCallValuesMax) return too_many("values", kCallValuesMax);
  return {};
}

}  // namespace

Result<void> parse(std::string_view body, Encoding encoding, google::protobuf::Message& to) {
  TRY(check_call_size(body, encoding, *to.GetDescriptor()));
  if (encoding == Encoding::Json) return from_json(body, to);
  if (!to.ParsePartialFromArray(body.data(), static_cast<int>(body.size()))) {
    return refuse("invalid protobuf: expected a " + std::string(to.GetTypeName()));
  }
  return check_required(to);
}

std::string serialize(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_json(message) : message.SerializeAsString();
}

std::string serialize_strict(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_standard_json(message)
                                    : message.SerializePartialAsString();
}

}  // namespace meseta::api
