// The references in docs/reference/scenarios.md and docs/reference/service_files.md are made of
// api/meseta/scenario.proto: its comments, and the rules that the reader enforces.
#include <google/protobuf/descriptor.h>
#include <google/protobuf/descriptor.pb.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "api/meseta/scenario.pb.h"
#include "model/reader/message_reader.hpp"
#include "model/reader/reader.hpp"
#include "model/reader/scalar_reader.hpp"
#include "tests/model/reader/generated_docs.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::scenario_reference_test {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::EnumValueDescriptor;
using google::protobuf::FieldDescriptor;

constexpr const char* kPage = "docs/reference/scenarios.md";
constexpr const char* kServicesPage = "docs/reference/service_files.md";

// The schema with its comments. Compiled descriptors have none, so protoc reads the file again.
class Comments {
 public:
  Comments() {
    const std::string path =
        ::testing::TempDir() + "scenario_reference_" + std::to_string(getpid()) + ".desc";
    const std::string command =
        "protoc --proto_path=libs --include_imports --include_source_info --descriptor_set_out=" +
        path + " api/meseta/scenario.proto";
    EXPECT_EQ(std::system(command.c_str()), 0) << command;
    google::protobuf::FileDescriptorSet files;
    EXPECT_TRUE(files.ParseFromString(testing::text_of_file(path)));
    std::remove(path.c_str());
    for (const auto& file : files.file()) EXPECT_NE(pool_.BuildFile(file), nullptr);
  }

  // The lines of the comment, without the space at their beginning.
  template <class Part>
  [[nodiscard]] std::vector<std::string> of(const Part& part) const {
    google::protobuf::SourceLocation location;
    EXPECT_TRUE(find(part)->GetSourceLocation(&location)) << part.full_name();
    std::istringstream text(location.leading_comments + location.trailing_comments);
    std::vector<std::string> lines;
    for (std::string line; std::getline(text, line);) {
      lines.push_back(line.starts_with(' ') ? line.substr(1) : line);
    }
    return lines;
  }

  template <class Part>
  [[nodiscard]] std::string sentence(const Part& part) const {
    std::string text;
    for (const std::string& line : of(part)) text += (text.empty() ? "" : " ") + line;
    return text;
  }

 private:
  [[nodiscard]] const Descriptor* find(const Descriptor& type) const {
    return pool_.FindMessageTypeByName(type.full_name());
  }
  [[nodiscard]] const FieldDescriptor* find(const FieldDescriptor& field) const {
    return pool_.FindFieldByName(field.full_name());
  }
  [[nodiscard]] const EnumValueDescriptor* find(const EnumValueDescriptor& value) const {
    return pool_.FindEnumValueByName(value.full_name());
  }

  google::protobuf::DescriptorPool pool_;
};

void add_messages(const Descriptor& type, std::vector<const Descriptor*>& found) {
  if (std::find(found.begin(), found.end(), &type) != found.end()) return;
  found.push_back(&type);
  for (int i = 0; i < type.field_count(); ++i) {
    if (const Descriptor* const part = type.field(i)->message_type()) add_messages(*part, found);
  }
}

std::vector<const Descriptor*> messages() {
  std::vector<const Descriptor*> found;
  add_messages(*scenario::Scenario::descriptor(), found);
  return found;
}

// The types of a services file, which have a page of their own.
bool is_of_services(const Descriptor& type) {
  std::vector<const Descriptor*> found;
  add_messages(*scenario::ServiceOrJob::descriptor(), found);
  add_messages(*scenario::Listing::descriptor(), found);
  add_messages(*scenario::Change::descriptor(), found);
  return std::find(found.begin(), found.end(), &type) != found.end();
}

std::string lower(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(), [](char c) {
    return 'A' <= c && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return text;
}

// The name of a form in the reference.
std::string form_name(scenario::Form form) {
  if (form == scenario::PLAIN) return "text";
  if (form == scenario::ODDS) return "probability";
  if (form == scenario::THOUSANDTHS) return "number";
  if (form == scenario::LONG_TEXT) return "long text";
  if (form == scenario::DNS_LABEL) return "DNS label";
  if (form == scenario::JSON) return "Mesos flag";
  return lower(scenario::Form_Name(form));
}

std::string code(const std::string& text) {
  std::string escaped;
  for (const char c : text) escaped += c == '|' ? "\\|" : std::string(1, c);
  return "`" + escaped + "`";
}

std::string type_of(const FieldDescriptor& field) {
  const char* const many = rule_of(field).keyed() ? "map of " : "list of ";
  const std::string list = field.is_repeated() ? many : "";
  if (const Descriptor* const part = field.message_type()) {
    const bool elsewhere = is_of_services(*part) != is_of_services(*field.containing_type());
    return list + "[" + std::string(part->name()) + "](" + (elsewhere ? "service_files.md" : "") +
           "#" + lower(std::string(part->name())) + ")";
  }
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_BOOL) return "boolean";
  if (const EnumDescriptor* const type = field.enum_type()) {
    std::string words;
    for (int i = 1; i < type->value_count(); ++i) {
      words += (i == 1 ? "" : ", ") + code(lower(std::string(type->value(i)->name())));
    }
    return words;
  }
  const scenario::Form form = rule_of(field).form();
  const bool text = field.cpp_type() == FieldDescriptor::CPPTYPE_STRING;
  return list + (text || form != scenario::PLAIN ? form_name(form) : "integer");
}

std::string range_of(const FieldDescriptor& field) {
  const scenario::Rule& rule = rule_of(field);
  if (field.is_repeated()) {
    return "at most " + std::to_string(rule.items_max() == 0 ? 10'000 : rule.items_max());
  }
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_UINT64) return "0 to 18446744073709551615";
  if (rule.form() == scenario::ODDS) return "";
  return rule.min().empty() ? "" : rule.min() + " to " + rule.max();
}

// The range of an integer or a duration shows its type.
std::string values_of(const FieldDescriptor& field) {
  std::string type = type_of(field);
  const std::string range = range_of(field);
  if (range.empty()) return type;
  return type == "integer" || type == "duration" ? range : type + ", " + range;
}

// A line of YAML, or nothing for parts, which have examples of their own.
std::string example_of(const FieldDescriptor& field) {
  const scenario::Rule& rule = rule_of(field);
  const std::string& value = rule.example().empty() ? rule.preset() : rule.example();
  if (value.empty()) return "";
  return std::string(field.name()) + ": " + (field.is_repeated() ? "[" + value + "]" : value);
}

std::string meaning_of(const FieldDescriptor& field, const Comments& comments) {
  std::string text = comments.sentence(field);
  const EnumDescriptor* const type = field.enum_type();
  for (int i = 1; type != nullptr && i < type->value_count(); ++i) {
    text += " " + code(lower(std::string(type->value(i)->name()))) + ": " +
            comments.sentence(*type->value(i));
  }
  const scenario::Rule& rule = rule_of(field);
  if (rule.required()) text += " Required.";
  if (!rule.preset().empty()) text += " Default: " + code(rule.preset()) + ".";
  // The type says enough about numbers and names.
  const bool free_text = field.cpp_type() == FieldDescriptor::CPPTYPE_STRING &&
                         rule.form() != scenario::NAME && rule.form() != scenario::DNS_LABEL &&
                         rule.form() != scenario::ROLE;
  if (free_text && !rule.example().empty() && field.name() != "name") {
    const std::string value = field.is_repeated() ? "[" + rule.example() + "]" : rule.example();
    text += " Example: " + code(value) + ".";
  }
  return text;
}

// Paragraphs and examples as they stand in the comment.
std::string introduction(const Descriptor& type, const Comments& comments) {
  std::string text;
  bool example = false;
  for (const std::string& line : comments.of(type)) {
    const bool indented = line.starts_with("    ");
    if (indented != example && !line.empty()) {
      text += indented ? "```yaml\n" : "```\n\n";
      example = indented;
    }
    if (!(line.empty() && example)) text += (indented ? line.substr(4) : line) + "\n";
  }
  return text + (example ? "```\n" : "");
}

std::string table_of(const Descriptor& type, const Comments& comments) {
  std::string text = "| field | value | meaning |\n|---|---|---|\n";
  for (int i = 0; i < type.field_count(); ++i) {
    const FieldDescriptor& field = *type.field(i);
    text += "| `" + std::string(field.name()) + "` | " + values_of(field) + " | " +
            meaning_of(field, comments) + " |\n";
  }
  return text;
}

// The costs of messages are many fields with one meaning.
std::string list_of_costs() {
  const Descriptor& type = *scenario::MessageCosts::descriptor();
  std::vector<std::string> names;
  for (int i = 0; i < type.field_count(); ++i) names.emplace_back(type.field(i)->name());
  std::sort(names.begin(), names.end());
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "`" : ", `") + name + "`";
  return "Each field is a duration from " + range_of(*type.field(0)) + ". Default: `0s`.\n\n" +
         text + "\n";
}

std::string sections(const Comments& comments, bool of_services) {
  std::string text;
  for (const Descriptor* const type : messages()) {
    if (is_of_services(*type) != of_services) continue;
    text += "\n### " + std::string(type->name()) + "\n\n";
    const std::string about = introduction(*type, comments);
    if (!about.empty()) text += about + "\n";
    text +=
        type == scenario::MessageCosts::descriptor() ? list_of_costs() : table_of(*type, comments);
  }
  return text;
}

std::string reference() {
  const Comments comments;
  std::string text =
      "## Types of values\n\n| type | how it is written |\n|---|---|\n"
      "| integer | Digits: `20`. A range without a type or a unit means integers. |\n"
      "| boolean | `true` or `false`. |\n";
  const EnumDescriptor& forms = *scenario::Form_descriptor();
  for (int i = 0; i < forms.value_count(); ++i) {
    std::string how = comments.sentence(*forms.value(i));
    for (std::size_t at = 0; (at = how.find('|', at)) != std::string::npos; at += 2) {
      how.insert(at, 1, '\\');
    }
    text += "| " + form_name(static_cast<scenario::Form>(forms.value(i)->number())) + " | " + how +
            " |\n";
  }
  text += "\n## Fields\n\nA scenario is a map with the fields of [Scenario](#scenario).\n";
  return text + sections(comments, false);
}

TEST(ScenarioReference, IsThatOfTheSchema) {
  testing::expect_generated(kPage, reference());
  testing::expect_generated(kServicesPage, "## Fields\n" + sections(Comments(), true));
}

TEST(ScenarioReference, EachFieldHasAMeaningAndAnExample) {
  const Comments comments;
  for (const Descriptor* const type : messages()) {
    if (type == scenario::MessageCosts::descriptor()) continue;
    for (int i = 0; i < type->field_count(); ++i) {
      const FieldDescriptor& field = *type->field(i);
      EXPECT_TRUE(comments.sentence(field).ends_with('.')) << field.full_name();
      EXPECT_EQ(example_of(field).empty(), field.message_type() != nullptr) << field.full_name();
    }
  }
}

// The reader's error for `node` as a value of this type, or empty.
std::string refusal(const YamlNode& node, const Descriptor& type) {
  const Sources sources{.file = "example", .overrides = {}};
  Findings findings(sources);
  Places places;
  const std::unique_ptr<google::protobuf::Message> message(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New());
  read_message(node, *message, places, findings);
  return findings.any() ? findings.error()->message : "";
}

YamlNode parsed(const std::string& yaml) {
  const Sources sources{.file = "example", .overrides = {}};
  auto root = parse_yaml(yaml, sources);
  EXPECT_TRUE(root) << (root ? "" : root.error().message);
  return root ? *std::move(root) : YamlNode{};
}

TEST(ScenarioReference, ExamplesOfFieldsAreValid) {
  for (const Descriptor* const type : messages()) {
    for (int i = 0; i < type->field_count(); ++i) {
      const std::string example = example_of(*type->field(i));
      if (example.empty()) continue;
      // Other fields may be required, so only the place of this one counts.
      const std::string told = refusal(parsed(example), *type);
      EXPECT_TRUE(told.empty() || told.find(" has no key ") != std::string::npos) << example << "\n"
                                                                                  << told;
    }
  }
}

// An example of a type is a list of its values, or fields that have such values.
TEST(ScenarioReference, ExamplesOfTypesAreValid) {
  const Comments comments;
  for (const Descriptor* const type : messages()) {
    std::string yaml;
    for (const std::string& line : comments.of(*type)) {
      if (line.starts_with("    ")) yaml += line.substr(4) + "\n";
    }
    if (yaml.empty()) continue;
    const YamlNode root = parsed(yaml);
    std::vector<YamlNode> values = root.items;
    for (const YamlEntry& entry : root.entries) {
      const bool list = entry.value.kind == YamlNode::Kind::List;
      if (!list) values.push_back(entry.value);
      values.insert(values.end(), entry.value.items.begin(), entry.value.items.end());
    }
    EXPECT_FALSE(values.empty()) << yaml;
    for (const YamlNode& value : values) EXPECT_EQ(refusal(value, *type), "") << yaml;
  }
}

TEST(ScenarioReference, TheFirstExampleOfServicesIsAServicesFile) {
  const std::string page = testing::text_of_file(kServicesPage);
  const std::size_t begin = page.find("```yaml\n") + 8;
  testing::MemoryFiles files;
  const auto made =
      parse_scenario(page.substr(begin, page.find("```", begin) - begin), "web.yaml", {}, files);
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_TRUE(made->frameworks.back().runs_services());
}

TEST(ScenarioReference, BoundsAreInclusive) {
  const auto error = [](const std::string& override) {
    testing::MemoryFiles files;
    const auto made = parse_scenario(
        "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: cpus:4}]\n"
        "frameworks: [{name: f, service: {instances: 1, task: {resources: cpus:1}}}]\n",
        "s.yaml", {override}, files);
    return made ? "" : made.error().message;
  };
  for (const std::string valid :
       {"duration=1ms", "duration=3650d", "policy.masters=1", "policy.masters=9",
        "policy.allocation_interval=1ms", "policy.allocation_interval=1h",
        "policy.allocation_batch=0s", "network.session_breaks_per_hour=3600", "costs.receive=1s",
        "cluster.count=1000000", "frameworks.count=0", "frameworks.count=100000",
        "frameworks.failover_timeout=365d"}) {
    EXPECT_EQ(error(valid), "") << valid;
  }
  for (const std::string invalid :
       {"duration=999us", "duration=3651d", "policy.masters=0", "policy.masters=10",
        "policy.allocation_interval=999us", "policy.allocation_interval=3601s",
        "policy.allocation_batch=1001ms", "network.session_breaks_per_hour=3600.001",
        "costs.receive=1001ms", "cluster.count=1000001", "frameworks.count=100001",
        "frameworks.failover_timeout=366d"}) {
    EXPECT_NE(error(invalid).find("; expected "), std::string::npos) << invalid;
  }
}

}  // namespace
}  // namespace meseta::scenario_reference_test
