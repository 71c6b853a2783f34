#include "api/v0/raw_fields.hpp"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <array>

namespace meseta::api::v0 {

namespace {

using RawFormat = google::protobuf::internal::WireFormatLite;

void append_varint(std::string& to, std::uint64_t value) {
  std::array<std::uint8_t, 10> bytes{};
  const std::uint8_t* const end =
      google::protobuf::io::CodedOutputStream::WriteVarint64ToArray(value, bytes.data());
  to.append(reinterpret_cast<const char*>(bytes.data()),
            static_cast<std::size_t>(end - bytes.data()));
}

}  // namespace

bool for_each_raw(std::string_view message, const std::function<void(const RawField&)>& visit) {
  const auto size = static_cast<int>(message.size());
  google::protobuf::io::CodedInputStream input(
      reinterpret_cast<const std::uint8_t*>(message.data()), size);
  while (input.CurrentPosition() < size) {
    const std::uint32_t tag = input.ReadTag();
    RawField field;
    field.number = RawFormat::GetTagFieldNumber(tag);
    if (field.number == 0) return false;
    if (RawFormat::GetTagWireType(tag) == RawFormat::WIRETYPE_LENGTH_DELIMITED) {
      int length = 0;
      if (!input.ReadVarintSizeAsInt(&length) || !input.Skip(length)) return false;
      field.bytes = message.substr(input.CurrentPosition() - length, length);
    } else if (RawFormat::GetTagWireType(tag) == RawFormat::WIRETYPE_VARINT) {
      if (!input.ReadVarint64(&field.integer.emplace())) return false;
    } else if (!RawFormat::SkipField(&input, tag)) {
      return false;
    }
    visit(field);
  }
  return true;
}

void for_each_bytes(std::string_view message, int number,
                    const std::function<void(std::string_view)>& visit) {
  for_each_raw(message, [&](const RawField& field) {
    if (field.number == number && field.bytes) visit(*field.bytes);
  });
}

RawField raw_field(std::string_view message, int number) {
  RawField last;
  for_each_raw(message, [&](const RawField& field) {
    if (field.number == number) last = field;
  });
  return last;
}

void append_bytes(std::string& message, int number, std::string_view bytes) {
  append_varint(message, RawFormat::MakeTag(number, RawFormat::WIRETYPE_LENGTH_DELIMITED));
  append_varint(message, bytes.size());
  message += bytes;
}

void append_integer(std::string& message, int number, std::uint64_t integer) {
  append_varint(message, RawFormat::MakeTag(number, RawFormat::WIRETYPE_VARINT));
  append_varint(message, integer);
}

}  // namespace meseta::api::v0
