#include "api/codec/message.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include "api/json/json.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

// An object of two bytes can take 200 in memory and any other value 50, so the size of a body is no
// sufficient limit. These have room for an ACCEPT of 100,000 tasks that fills the body.
constexpr std::size_t kCallValuesMax = 16'000'000;
constexpr std::size_t kCallObjectsMax = 4'000'000;
constexpr int kSmallTypeFieldsMax = 4;  // Ids, labels and variables cost little more than a text.

struct CallSize {
  std::size_t values = 0;
  std::size_t objects = 0;  // Among them.
};

// Each value but the outermost follows one of three characters. An empty list or object counts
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

// Bytes that cannot be read count as objects, and so do those of groups, which the API does not
// have.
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

std::string serialize_for_readers(const google::protobuf::Message& message, Encoding encoding) {
  return encoding == Encoding::Json ? to_standard_json(message)
                                    : message.SerializePartialAsString();
}

}  // namespace meseta::api
