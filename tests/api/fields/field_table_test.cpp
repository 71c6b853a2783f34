#include "api/fields/field_table.hpp"

#include <gmock/gmock.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <sstream>

#include "api/fields/unmet_fields.hpp"
#include "mesos/v1/agent/agent.pb.h"

namespace meseta::api::fields {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

const Descriptor& message_of(const Section& section) {
  const auto* const pool = mesos::v1::agent::Call::descriptor()->file()->pool();
  return *pool->FindMessageTypeByName("mesos.v1." + std::string(section.message));
}

std::vector<std::string> pieces(std::string_view text, char separator) {
  std::vector<std::string> all;
  std::istringstream stream{std::string(text)};
  for (std::string piece; std::getline(stream, piece, separator);) all.push_back(piece);
  return all;
}

// Without braces and values.
std::vector<std::string> paths_of(const Row& row) {
  const auto halves = pieces(row.path.substr(0, row.path.find_first_of("}=")), '{');
  auto paths = pieces(halves.back(), ',');
  for (std::string& path : paths) path.insert(0, halves.size() > 1 ? halves.front() : "");
  return paths;
}

const FieldDescriptor* field_at(const Descriptor* type, const std::string& path) {
  const FieldDescriptor* field = nullptr;
  for (const std::string& name : pieces(path, '.')) {
    field = type == nullptr ? nullptr : type->FindFieldByName(name);
    type = field == nullptr ? nullptr : field->message_type();
  }
  return field;
}

bool has_outcome(const Row& row, Outcome outcome) {
  return std::any_of(row.cells.begin(), row.cells.end(),
                     [&](const Cell& cell) { return cell.outcome == outcome; });
}

// Such as an id, a duration, labels or a map of amounts.
bool is_one_value(const FieldDescriptor& field) {
  const Descriptor* const type = field.message_type();
  if (type == nullptr || type->field_count() == 0 || type->name() == "Labels" ||
      type == field.containing_type())
    return true;
  return (field.is_map() || type->field_count() == 1) &&
         is_one_value(*type->field(type->field_count() - 1));
}

using RowsByPath = std::map<std::string, const Row*>;

void find_rowless(const Descriptor& type, const std::string& above, const RowsByPath& rows,
                  std::vector<std::string>& found) {
  for (int i = 0; i < type.field_count(); ++i) {
    const FieldDescriptor& field = *type.field(i);
    const std::string path = above + std::string(field.name());
    if (const auto known = rows.find(path); known != rows.end()) {
      const Row& row = *known->second;
      if (row.parts || is_one_value(field) || !has_outcome(row, Outcome::Applied)) continue;
    }
    const auto next = rows.lower_bound(path + ".");
    if (field.message_type() != nullptr && next != rows.end() &&
        next->first.starts_with(path + ".")) {
      find_rowless(*field.message_type(), path + ".", rows, found);
    } else {
      found.push_back(path);
    }
  }
}

std::vector<std::string> rowless(const Section& section, std::string_view without = {}) {
  RowsByPath rows;
  for (const Row& row : section.rows) {
    if (row.path == without || row.path.find('=') != std::string_view::npos) continue;
    for (const std::string& path : paths_of(row)) rows[path] = &row;
  }
  std::vector<std::string> found;
  find_rowless(message_of(section), "", rows, found);
  return found;
}

TEST(FieldTable, EachFieldHasARow) {
  for (const Section& section : sections())
    EXPECT_THAT(rowless(section), testing::IsEmpty()) << section.title;
  EXPECT_THAT(rowless(section_of(Subject::Container), "linux_info.shm_size"),
              testing::ElementsAre("linux_info.shm_size"));
}

TEST(FieldTable, EachRowHasAFieldOfItsOwn) {
  for (const Section& section : sections()) {
    EXPECT_EQ(&section_of(section.subject), &section);
    std::set<std::string_view> seen;
    for (const Row& row : section.rows) {
      SCOPED_TRACE(std::string(section.title) + ": " + std::string(row.path));
      EXPECT_TRUE(seen.insert(row.path).second);
      EXPECT_TRUE(row.parts || !has_outcome(row, Outcome::Parts));
      EXPECT_TRUE(!row.note.empty() || !has_outcome(row, Outcome::Depends));
      for (const std::string& path : paths_of(row)) {
        const FieldDescriptor* const field = field_at(&message_of(section), path);
        ASSERT_NE(field, nullptr);
        EXPECT_TRUE(!row.parts || field->message_type() == &message_of(section_of(*row.parts)));
      }
    }
  }
}

// No launcher sees these, and only the last two are checked when they are read.
TEST(FieldTable, NoRowPromisesWhatNothingCarriesOut) {
  using enum Subject;
  for (const Subject subject : {Framework, CustomTask, Operation, NestedContainer}) {
    for (const Row& row : section_of(subject).rows) {
      EXPECT_FALSE(has_outcome(row, Outcome::Warned)) << row.path;
      EXPECT_TRUE(subject == Operation || subject == NestedContainer ||
                  !has_outcome(row, Outcome::Refused))
          << row.path;
    }
  }
}

Message& part_of(Message& message, const FieldDescriptor& field) {
  const auto& reflection = *message.GetReflection();
  return *(field.is_repeated() ? reflection.AddMessage(&message, &field)
                               : reflection.MutableMessage(&message, &field));
}

// Without a `value`, to another one than its default.
void set_field(Message& message, const FieldDescriptor& field, const std::string& value) {
  auto& wire = *message.GetReflection()->MutableUnknownFields(&message);
  if (const Descriptor* const type = field.message_type()) {
    if (field.is_map()) return wire.AddLengthDelimited(field.number(), "\x0a\x01k");
    return set_field(part_of(message, field), *type->field(0), "");
  }
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_STRING)
    return wire.AddLengthDelimited(field.number(), "hunter2");
  int number = 1;
  if (const auto* const names = field.enum_type()) {
    number =
        (value.empty() ? names->value(names->value_count() - 1) : names->FindValueByName(value))
            ->number();
  } else if (field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL) {
    number = (value.empty() ? field.default_value_bool() : value == "false") ? 0 : 1;
  }
  wire.AddVarint(field.number(), static_cast<std::uint64_t>(number));
}

// A message with only the field of this path.
std::string request_with(const Section& section, std::string_view path) {
  auto& factory = *google::protobuf::MessageFactory::generated_factory();
  const std::unique_ptr<Message> root(factory.GetPrototype(&message_of(section))->New());
  const auto sides = pieces(path, '=');
  const auto names = pieces(sides.front(), '.');
  Message* at = root.get();
  for (std::size_t i = 0; i + 1 < names.size(); ++i)
    at = &part_of(*at, *at->GetDescriptor()->FindFieldByName(names[i]));
  set_field(*at, *at->GetDescriptor()->FindFieldByName(names.back()),
            sides.size() > 1 ? sides.back() : "");
  return root->SerializePartialAsString();
}

void expect_outcome(const Section& section, const Row& row, std::size_t index) {
  const Cell& cell = row.cells[index];
  if (cell.outcome != Outcome::Refused && cell.outcome != Outcome::Warned) return;
  const auto column = static_cast<Column>(index);
  const std::string path(row.path.substr(0, row.path.find(".{")));
  SCOPED_TRACE(std::string(section.title) + ": " + path);
  EXPECT_FALSE(cell.why.empty());
  const std::string request = request_with(section, path);
  const UnmetFields unmet(section.subject, request);
  if (cell.outcome == Outcome::Refused) {
    const auto met = unmet.check(column);
    ASSERT_FALSE(met);
    // A message around the field can be refused first.
    const std::string& why = met.error().message;
    EXPECT_THAT(path, testing::StartsWith(why.substr(0, why.find(':'))));
    EXPECT_THAT(why, testing::Not(testing::HasSubstr("hunter2")));
    return;
  }
  EXPECT_THAT(unmet.warnings(column),
              testing::Contains(testing::EndsWith(path + " is ignored: " + std::string(cell.why))));
  if (cell.unless.empty()) return;
  EXPECT_THAT(
      UnmetFields(section.subject, request + request_with(section, cell.unless)).warnings(column),
      testing::IsEmpty());
}

TEST(FieldTable, EachRefusalAndWarningComesAndNamesItsField) {
  for (const Section& section : sections()) {
    for (const Row& row : section.rows) {
      for (std::size_t column = 0; column < kColumns; ++column)
        expect_outcome(section, row, column);
    }
  }
}

TEST(UnmetFields, AFieldIsNamedOnceByItsWholePath) {
  const std::string request = request_with(section_of(Subject::Task), "check.command.command.uris");
  EXPECT_THAT(UnmetFields(Subject::Task, request + request).warnings(Column::Mesos),
              testing::ElementsAre(testing::StartsWith("check.command.command.uris is ignored")));
}

TEST(UnmetFields, NothingIsReadBeyondTheEnd) {
  const std::string request = request_with(section_of(Subject::Task), "container.volumes.image");
  EXPECT_FALSE(UnmetFields(Subject::Task, request).check());
  for (std::size_t size = 0; size < request.size(); ++size) {
    EXPECT_TRUE(UnmetFields(Subject::Task, std::string_view(request).substr(0, size)).check());
  }
}

}  // namespace
}  // namespace meseta::api::fields
