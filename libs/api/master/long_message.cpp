#include "api/master/long_message.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/coded_stream.h>

#include <array>
#include <cstdint>
#include <utility>

#include "api/codec/message.hpp"
#include "api/record_io.hpp"
#include "engine/base/check.hpp"

namespace meseta::api {

namespace {

std::string varint_text(std::uint64_t number) {
  std::array<std::uint8_t, 10> bytes{};
  return {bytes.data(),
          google::protobuf::io::CodedOutputStream::WriteVarint64ToArray(number, bytes.data())};
}

}  // namespace

LongMessage::LongMessage(const Message& head, Encoding encoding) : encoding_(encoding) {
  push(head.GetDescriptor(), &head);
}

void LongMessage::open(const char* field, const Message* head) {
  const Field& opened = begin_field(field);
  begin_value(opened);
  push(opened.message_type(), head);
}

void LongMessage::begin_list(const char* field) {
  levels_.back().list = &begin_field(field);
  if (encoding_ == Encoding::Json) append("[");
}

void LongMessage::add(const Message& entry) {
  begin_value(*levels_.back().list);
  const std::string text = serialize_strict(entry, encoding_);
  if (encoding_ == Encoding::Protobuf) append(varint_text(text.size()));
  append(text);
}

void LongMessage::open_entry(const Message& head) {
  begin_value(*levels_.back().list);
  push(head.GetDescriptor(), &head);
}

void LongMessage::close() {
  end_list();
  if (encoding_ == Encoding::Json) {
    append("}");
  } else if (levels_.size() > 1) {
    const std::string length = varint_text(size_ - levels_.back().begin);
    pieces_[levels_.back().length_piece] += length;
    size_ += length.size();
  }
  levels_.pop_back();
}

std::deque<std::string> LongMessage::finish(bool as_record) {
  while (!levels_.empty()) close();
  // Join small pieces, because some clients expect a record to arrive in one HTTP chunk. That is
  // possible only for a short record.
  std::deque<std::string> joined{as_record ? size_line(size_) : ""};
  for (std::string& piece : pieces_) {
    if (joined.back().size() + piece.size() <= kPieceSize) {
      joined.back() += piece;
    } else {
      joined.push_back(std::move(piece));
    }
  }
  return joined;
}

const LongMessage::Field& LongMessage::begin_field(const char* name) {
  end_list();
  const Field* const field = levels_.back().type->FindFieldByName(name);
  CHECK(field != nullptr);
  if (encoding_ == Encoding::Json) {
    separate();
    append("\"" + std::string(field->name()) + "\":");
  }
  return *field;
}

void LongMessage::begin_value(const Field& field) {
  constexpr std::uint64_t kHasLength = 2;  // The protobuf wire type for length-delimited values.
  if (encoding_ == Encoding::Json) return separate();
  append(varint_text(static_cast<std::uint64_t>(field.number()) << 3U | kHasLength));
}

void LongMessage::push(const google::protobuf::Descriptor* type, const Message* head) {
  levels_.push_back({.type = type, .length_piece = pieces_.size() - 1, .begin = size_});
  const std::string text = head == nullptr ? "" : serialize_strict(*head, encoding_);
  if (encoding_ == Encoding::Json)
    return append(text.empty() ? "{" : text.substr(0, text.size() - 1));
  pieces_.emplace_back();
  append(text);
}

void LongMessage::end_list() {
  const bool open = std::exchange(levels_.back().list, nullptr) != nullptr;
  if (open && encoding_ == Encoding::Json) append("]");
}

void LongMessage::separate() {
  const char last = pieces_.back().back();
  if (last != '{' && last != '[' && last != ':') append(",");
}

void LongMessage::append(std::string_view text) {
  if (pieces_.back().size() + text.size() > kPieceSize) pieces_.emplace_back().reserve(kPieceSize);
  pieces_.back() += text;
  size_ += text.size();
}

}  // namespace meseta::api
