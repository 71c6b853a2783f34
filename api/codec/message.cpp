#include "api/codec/message.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include "api/json/json.hpp"

namespace meseta::api {

namespace {

// A value of two bytes can take 200 in memory, so the size of a body is no sufficient limit.
constexpr std::size_t kCallValuesMax = 4'000'000;

// Each value but the outermost follows one of three characters. An empty list or object counts
// twice.
std::size_t json_values(std::string_view text) {
  std::size_t values = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '\\') ++i;
    if (c == '"') quoted = !quoted;
    if (!quoted && (c == ',' || c == '[' || c == '{')) ++values;
  }
  return values;
}

// Bytes that cannot be read count as values, and so do those of groups, which the API does not
// have.
std::size_t protobuf_values(std::string_view bytes, const google::protobuf::Descriptor& type,
                            int depth) {
  using Format = google::protobuf::internal::WireFormatLite;
  using Input = google::protobuf::io::CodedInputStream;
  if (depth > Input::GetDefaultRecursionLimit()) return bytes.size();
  Input input(reinterpret_cast<const std::uint8_t*>(bytes.data()), static_cast<int>(bytes.size()));
  std::size_t values = 0;
  std::size_t read = 0;
  while (const std::uint32_t tag = input.ReadTag()) {
    const auto* const field = type.FindFieldByNumber(Format::GetTagFieldNumber(tag));
    if (Format::GetTagWireType(tag) == Format::WIRETYPE_LENGTH_DELIMITED) {
      int size = 0;
      if (!input.ReadVarintSizeAsInt(&size) || !input.Skip(size)) break;
      if (field != nullptr && field->message_type() != nullptr) {
        values += protobuf_values(bytes.substr(input.CurrentPosition() - size, size),
                                  *field->message_type(), depth + 1);
      }
    } else if (Format::GetTagWireType(tag) == Format::WIRETYPE_START_GROUP ||
               !Format::SkipField(&input, tag)) {
      break;
    }
    ++values;
    read = input.CurrentPosition();
  }
  return values + bytes.size() - read;
}

}  // namespace

Result<void> parse(std::string_view body, Encoding encoding, google::protobuf::Message& to) {
  if (body.size() > kCallValuesMax &&
      (encoding == Encoding::Json
           ? json_values(body)
           : protobuf_values(body, *to.GetDescriptor(), 0)) > kCallValuesMax) {
    return refuse("too many values: expected at most " + std::to_string(kCallValuesMax) +
                  " fields and items in a " + to.GetTypeName());
  }
  if (encoding == Encoding::Json) return from_json(body, to);
  if (!to.ParsePartialFromArray(body.data(), static_cast<int>(body.size()))) {
    return refuse("invalid protobuf: expected a " + to.GetTypeName());
  }
  return check_required(to);
}

std::string serialize(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_json(message) : message.SerializeAsString();
}

std::string serialize_for_readers(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_standard_json(message)
                                    : message.SerializePartialAsString();
}

}  // namespace meseta::api
