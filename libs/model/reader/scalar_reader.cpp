#include "model/reader/scalar_reader.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/resources/role.hpp"
#include "model/reader/resource_texts.hpp"
#include "model/scenario/forms.hpp"
#include "text/json_text.hpp"

namespace meseta {

namespace {

using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::size_t kLineMax = 255;
constexpr std::size_t kPathMax = 4096;
constexpr std::size_t kLongTextMax = 32'768;
// The maximum length of one argument that Linux passes to a program.
constexpr std::size_t kLongItemMax = 131'071;

// Returns the word that a scenario file uses for the enumerator at `index`: its name in lower case.
// Index 0 has no word in a file, because it means that the field was not set.
std::string word_of(const EnumDescriptor& type, int index) {
  std::string word(type.value(index)->name());
  for (char& c : word) c = static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  return word;
}

std::string words_of(const EnumDescriptor& type) {
  std::string words;
  for (int i = 1; i < type.value_count(); ++i) words += (i == 1 ? "" : ", ") + word_of(type, i);
  return type.value_count() == 2 ? words : "one of " + words;
}

std::string number_description(const scenario::Rule& rule) {
  const bool bounded = !rule.min().empty() && !rule.max().empty();
  const std::string bounds = bounded ? " from " + rule.min() + " to " + rule.max() : "";
  switch (rule.form()) {
    case scenario::DURATION:
      return "a duration" + (bounded ? bounds : " such as 500us, 15s or 1h30m");
    case scenario::ODDS:
      return "a probability such as 0.5% or 1 in 200";
    case scenario::THOUSANDTHS:
      return "a number" + bounds + ", with at most three decimals";
    case scenario::SIZE:
      return "a size" + bounds;
    default:
      return "an integer" + bounds + (rule.word().empty() ? "" : ", or " + rule.word());
  }
}

std::string text_description(scenario::Form form) {
  switch (form) {
    case scenario::NAME:
      return "a name such as rack-1, of at most 63 ASCII letters, digits, '_', '.' and '-', "
             "beginning with a letter or digit";
    case scenario::DNS_LABEL:
      return "a name that is valid in DNS, of at most 63 lower-case letters, digits and '-', "
             "beginning and ending with a letter or digit";
    case scenario::ROLE:
      return "a role such as *, web or eng/search";
    case scenario::RESOURCES:
      return "resources such as cpus:16;mem:65536";
    case scenario::ALTERNATIVES:
      return "quantities such as cpus:0.01|mem:32";
    case scenario::ATTRIBUTES:
      return "attributes such as os:debian;zone:west";
    case scenario::DOMAIN:
      return "a domain such as eu/hall-a/rack-2";
    case scenario::FOLDER:
    case scenario::FILE:
    case scenario::PATH:
      return "a path";
    case scenario::LONG_TEXT:
      return "a string of at most 32768 bytes (131071 bytes in a list)";
    case scenario::JSON:
      return "a map in the format of the Mesos flag";
    default:
      return "a single-line string of at most 255 bytes";
  }
}

// Parses a number of the given form, or returns nullopt if the text is invalid. The result is in
// nanoseconds for a duration, millionths for a probability, thousandths for a decimal, and
// megabytes for a size.
std::optional<std::int64_t> parse_number(std::string_view text, scenario::Form form) {
  switch (form) {
    case scenario::DURATION:
      return parse_duration(text);
    case scenario::ODDS:
      return parse_odds(text);
    case scenario::THOUSANDTHS:
      return parse_thousandths(text);
    case scenario::SIZE:
      return parse_megabytes(text);
    default: {
      std::int64_t value = 0;
      const char* const end = text.data() + text.size();
      const auto [stopped, error] = std::from_chars(text.data(), end, value);
      if (text.empty() || stopped != end || error != std::errc{}) return std::nullopt;
      return value;
    }
  }
}

bool in_bounds(std::int64_t value, const FieldDescriptor& field) {
  const scenario::Rule& rule = rule_of(field);
  const bool small = field.cpp_type() == FieldDescriptor::CPPTYPE_UINT32;
  const auto bound = [&](const std::string& text, std::int64_t otherwise) {
    return text.empty() ? otherwise : parse_number(text, rule.form()).value_or(otherwise);
  };
  return bound(rule.min(), small ? 0 : INT64_MIN) <= value &&
         value <= bound(rule.max(), small ? UINT32_MAX : INT64_MAX);
}

class ScalarReader {
 public:
  ScalarReader(const YamlNode& node, Message& message, const FieldDescriptor& field,
               const std::string& name, Findings& findings)
      : node_(node),
        message_(message),
        field_(field),
        reflection_(*message.GetReflection()),
        name_(name),
        findings_(findings) {}

  void read() {
    if (rule_of(field_).form() == scenario::JSON && node_.kind == YamlNode::Kind::Map) {
      return reflection_.SetString(&message_, &field_, json_text(node_));
    }
    if (node_.kind != YamlNode::Kind::Scalar) return refuse();
    switch (field_.cpp_type()) {
      case FieldDescriptor::CPPTYPE_STRING:
        return read_text();
      case FieldDescriptor::CPPTYPE_ENUM:
        return read_word();
      case FieldDescriptor::CPPTYPE_BOOL:
        return read_bool();
      case FieldDescriptor::CPPTYPE_UINT64:
        return read_word64();
      default:
        return read_number();
    }
  }

 private:
  void refuse() {
    const std::string advice = format_advice();
    findings_.refuse(node_.place, name_ + " is " + describe(node_) + "; expected " +
                                      (advice.empty() ? expected(field_) : advice));
  }

  // Returns advice for a value that is only written in the wrong way, for example without a unit or
  // in quotes. Otherwise returns an empty string.
  [[nodiscard]] std::string format_advice() const {
    const std::string& text = node_.text;
    if (node_.kind != YamlNode::Kind::Scalar || text.empty()) return {};
    const scenario::Form form = rule_of(field_).form();
    const bool number = text.find_first_not_of("0123456789.") == std::string::npos;
    if (form == scenario::DURATION && number) {
      const auto value = parse_duration(text + "s");
      return value && in_bounds(*value, field_) ? "a unit, such as " + text + "s" : "";
    }
    if (form == scenario::ODDS && number) return "a unit, as in 0.5% or 1 in 200";
    const auto type = field_.cpp_type();
    const bool may_be_quoted = form != scenario::PLAIN || type == FieldDescriptor::CPPTYPE_STRING ||
                               type == FieldDescriptor::CPPTYPE_ENUM;
    // A text with a colon is not a number, so removing its quotes would not help.
    if (text.find(':') != std::string::npos) return {};
    return node_.quoted && !may_be_quoted ? expected(field_) + ", without quotes" : "";
  }

  void read_bool() {
    const std::optional<bool> value = node_.quoted ? std::nullopt : yaml_bool(node_.text);
    if (!value) return refuse();
    reflection_.SetBool(&message_, &field_, *value);
  }

  void read_number() {
    const scenario::Form form = rule_of(field_).form();
    const auto value = parse_number(node_.text, form);
    const bool as_text = node_.quoted && form == scenario::PLAIN;
    if (!value || as_text || !in_bounds(*value, field_)) return refuse();
    if (field_.cpp_type() == FieldDescriptor::CPPTYPE_UINT32) {
      reflection_.SetUInt32(&message_, &field_, static_cast<std::uint32_t>(*value));
    } else {
      reflection_.SetInt64(&message_, &field_, *value);
    }
  }

  void read_word64() {
    std::uint64_t value = 0;
    const char* const end = node_.text.data() + node_.text.size();
    const auto [stopped, error] = std::from_chars(node_.text.data(), end, value);
    if (node_.quoted || node_.text.empty() || stopped != end || error != std::errc{}) {
      return refuse();
    }
    reflection_.SetUInt64(&message_, &field_, value);
  }

  void read_word() {
    const EnumDescriptor& type = *field_.enum_type();
    for (int i = 1; i < type.value_count(); ++i) {
      if (node_.text != word_of(type, i)) continue;
      return reflection_.SetEnumValue(&message_, &field_, type.value(i)->number());
    }
    refuse();
  }

  void read_text() {
    if (!well_formed()) return refuse();
    if (field_.is_repeated()) {
      reflection_.AddString(&message_, &field_, node_.text);
    } else {
      reflection_.SetString(&message_, &field_, node_.text);
    }
  }

  bool well_formed() {
    const std::string& text = node_.text;
    switch (rule_of(field_).form()) {
      case scenario::JSON:
        return false;
      case scenario::NAME:
        return is_name(text);
      case scenario::DNS_LABEL:
        return is_dns_label(text);
      case scenario::ROLE:
        return validate_role(text).has_value();
      case scenario::DOMAIN:
        return is_domain(text);
      case scenario::FOLDER:
      case scenario::FILE:
      case scenario::PATH:
        return !text.empty() && is_line(text, kPathMax);
      case scenario::LONG_TEXT:
        return text.size() <= (field_.is_repeated() ? kLongItemMax : kLongTextMax) &&
               text.find('\0') == std::string::npos;
      case scenario::RESOURCES:
        return accepted(check_resources(text));
      case scenario::ALTERNATIVES:
        return accepted(check_alternatives(text));
      case scenario::ATTRIBUTES:
        return accepted(check_attributes(text));
      default:
        return !text.empty() && is_line(text, kLineMax);
    }
  }

  // Returns true if `result`, which comes from one of the engine's parsers, is a success. Otherwise
  // reports the parser's error, at the column in the file that the error refers to.
  bool accepted(const Result<void>& result) {
    if (result) return true;
    auto [column, message] = split_column(result.error().message);
    if (message.find("; expected ") == std::string::npos) {
      message += "; expected " + expected(field_);
    }
    TextPlace place = node_.place;
    if (!place.overridden()) place.column += column - 1 + (node_.quoted ? 1 : 0);
    findings_.refuse(place, name_ + " is " + describe(node_) + ": " + message);
    return false;
  }

  const YamlNode& node_;
  Message& message_;
  const FieldDescriptor& field_;
  const google::protobuf::Reflection& reflection_;
  const std::string& name_;
  Findings& findings_;
};

}  // namespace

const scenario::Rule& rule_of(const FieldDescriptor& field) {
  return field.options().GetExtension(scenario::rule);
}

std::string expected(const FieldDescriptor& field) {
  if (field.is_repeated() && field.message_type() != nullptr) return "a list";
  if (const auto* const type = field.message_type()) {
    const std::string& scalar = type->options().GetExtension(scenario::scalar);
    return scalar.empty() ? "a map" : expected(*type->FindFieldByName(scalar)) + ", or a map";
  }
  const scenario::Rule& rule = rule_of(field);
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING:
      return text_description(rule.form());
    case FieldDescriptor::CPPTYPE_ENUM:
      return words_of(*field.enum_type());
    case FieldDescriptor::CPPTYPE_BOOL:
      return "true or false";
    case FieldDescriptor::CPPTYPE_UINT64:
      return "an integer from 0 to 18446744073709551615";
    default:
      return number_description(rule);
  }
}

void read_scalar(const YamlNode& node, Message& message, const FieldDescriptor& field,
                 const std::string& name, Findings& findings) {
  ScalarReader(node, message, field, name, findings).read();
}

}  // namespace meseta
