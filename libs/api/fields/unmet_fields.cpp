#include "api/fields/unmet_fields.hpp"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>

#include "api/fields/watched_fields.hpp"

namespace meseta::api::fields {

namespace {

using google::protobuf::FieldDescriptor;

struct WireField {
  int number = 0;
  std::uint64_t scalar = 0;
  std::string_view bytes;  // The content of a string or of a nested message.
};

// Calls `visit` for each field of a serialized message. Stops at the first malformed field.
template <class Visit>
void for_each_wire_field(std::string_view bytes, const Visit& visit) {
  using Wire = google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream input(reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                               static_cast<int>(bytes.size()));
  while (const std::uint32_t tag = input.ReadTag()) {
    WireField field{.number = Wire::GetTagFieldNumber(tag)};
    const Wire::WireType type = Wire::GetTagWireType(tag);
    if (type == Wire::WIRETYPE_LENGTH_DELIMITED) {
      int size = 0;
      if (!input.ReadVarintSizeAsInt(&size) || !input.Skip(size)) return;
      field.bytes = bytes.substr(static_cast<std::size_t>(input.CurrentPosition() - size),
                                 static_cast<std::size_t>(size));
    } else if (type == Wire::WIRETYPE_VARINT) {
      if (!input.ReadVarint64(&field.scalar)) return;
    } else if (type == Wire::WIRETYPE_FIXED64) {
      if (!input.ReadLittleEndian64(&field.scalar)) return;
    } else if (!Wire::SkipField(&input, tag)) {
      return;
    }
    visit(field);
  }
}

// Returns true if the field has a value other than its default. The recursion is bounded, because
// no message type in the table contains itself.
bool is_non_default(const FieldDescriptor& field, const WireField& given) {
  if (const auto* const type = field.message_type()) {
    // These two messages have an effect even if they are empty: CapabilityInfo drops all
    // capabilities, and TTYInfo requests a terminal.
    bool asks = type->name() == "CapabilityInfo" || type->name() == "TTYInfo";
    for_each_wire_field(given.bytes, [&](const WireField& part) {
      const FieldDescriptor* const known = type->FindFieldByNumber(part.number);
      asks = asks || (known != nullptr && is_non_default(*known, part));
    });
    return asks;
  }
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_BOOL:
      return (given.scalar != 0) != field.default_value_bool();
    case FieldDescriptor::CPPTYPE_ENUM:
      return given.scalar != static_cast<std::uint64_t>(field.default_value_enum()->number());
    default:
      return given.scalar != 0 || !given.bytes.empty();
  }
}

}  // namespace

UnmetFields::UnmetFields(Subject subject, std::string_view bytes) {
  search(watched_fields(subject), bytes);
}

UnmetFields::UnmetFields(const TaskInfo& task)
    : UnmetFields(task.command ? Subject::Task : Subject::CustomExecutor, task.payload.view()) {
  if (task.command && task.executor) {
    search(watched_fields(Subject::DefaultExecutor), task.executor->payload.view());
  }
}

void UnmetFields::search(const std::vector<WatchedField>& watched, std::string_view bytes) {
  for_each_wire_field(bytes, [&](const WireField& given) {
    for (const WatchedField& node : watched) {
      if (node.field->number() != given.number) continue;
      if (node.row != nullptr && std::find(found_.begin(), found_.end(), &node) == found_.end() &&
          (node.value ? *node.value == given.scalar : is_non_default(*node.field, given))) {
        found_.push_back(&node);
      }
      if (!node.parts.empty()) search(node.parts, given.bytes);
    }
  });
}

Outcome UnmetFields::outcome_of(const Cell& cell) const {
  const auto excuses = [&](const WatchedField* other) { return other->row->path == cell.unless; };
  return std::any_of(found_.begin(), found_.end(), excuses) ? cell.otherwise : cell.outcome;
}

Result<void> UnmetFields::check(Column column) const {
  for (const WatchedField* const field : found_) {
    const Cell& cell = field->row->cells[static_cast<std::size_t>(column)];
    if (outcome_of(cell) != Outcome::Refused) continue;
    return refuse(field->path + ": " + std::string(cell.why));
  }
  return {};
}

Result<void> UnmetFields::check() const {
  const auto refuses = [&](const Cell& cell) { return outcome_of(cell) == Outcome::Refused; };
  for (const WatchedField* const field : found_) {
    const auto& cells = field->row->cells;
    if (!std::all_of(cells.begin(), cells.end(), refuses)) continue;
    return refuse(field->path + ": " + std::string(cells.front().why));
  }
  return {};
}

std::vector<std::string> UnmetFields::warnings(Column column) const {
  std::vector<std::string> texts;
  for (const WatchedField* const field : found_) {
    const Cell& cell = field->row->cells[static_cast<std::size_t>(column)];
    if (outcome_of(cell) != Outcome::Warned) continue;
    texts.push_back(field->path + " is ignored: " + std::string(cell.why));
  }
  return texts;
}

}  // namespace meseta::api::fields
