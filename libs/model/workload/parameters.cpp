#include "model/workload/parameters.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/number_text.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

std::string whole_parameter_text(std::int64_t value) { return std::to_string(value); }

std::string milli_parameter_text(std::int64_t value) {
  const std::uint64_t size =
      value < 0 ? 0 - static_cast<std::uint64_t>(value) : static_cast<std::uint64_t>(value);
  std::string text =
      std::to_string(size / 1000) + "." + std::to_string(1000 + size % 1000).substr(1);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return value < 0 ? "-" + text : text;
}

std::string parameter_bounds(Parameters::Numbers rule, std::string (*print)(std::int64_t)) {
  if (rule.max == INT64_MAX) return " of at least " + print(rule.min);
  return " from " + print(rule.min) + " to " + print(rule.max);
}

}  // namespace

Parameters::Parameters(std::map<std::string, std::string> given) : given_(std::move(given)) {}

const std::string* Parameters::find(const std::string& name) {
  if (std::find(known_.begin(), known_.end(), name) == known_.end()) known_.push_back(name);
  const auto found = given_.find(name);
  return found == given_.end() ? nullptr : &found->second;
}

void Parameters::refuse(const std::string& name, const std::string& expected) {
  const std::string* const value = find(name);
  if (problem_) return;
  problem_ = {name, "parameter " + quote_input(name) + " is " +
                        (value == nullptr ? "not given" : quote_input(*value)) + "; expected " +
                        expected};
}

std::int64_t Parameters::integer(const std::string& name, Numbers rule) {
  const std::string* const given = find(name);
  if (given == nullptr) return rule.preset;
  std::int64_t value = 0;
  const char* const end = given->data() + given->size();
  const auto [stop, error] = std::from_chars(given->data(), end, value);
  if (error == std::errc{} && stop == end && rule.min <= value && value <= rule.max) return value;
  refuse(name, "a whole number" + parameter_bounds(rule, whole_parameter_text));
  return rule.preset;
}

std::int64_t Parameters::thousandths(const std::string& name, Numbers rule) {
  const std::string* const given = find(name);
  if (given == nullptr) return rule.preset;
  const bool negative = given->starts_with('-');
  std::optional<std::int64_t> value =
      parse_thousandths(std::string_view(*given).substr(negative ? 1 : 0));
  if (value && negative) value = -*value;
  if (value && rule.min <= *value && *value <= rule.max) return *value;
  refuse(name, "a number" + parameter_bounds(rule, milli_parameter_text) +
                   ", with at most three decimals");
  return rule.preset;
}

Duration Parameters::duration(const std::string& name, Durations rule) {
  const std::string* const given = find(name);
  if (given == nullptr) return rule.preset;
  const std::optional<std::int64_t> ns = parse_duration(*given);
  if (ns && rule.min.ns <= *ns && *ns <= rule.max.ns) return Duration{*ns};
  refuse(name, "a duration with its unit," +
                   parameter_bounds({.min = rule.min.ns, .max = rule.max.ns}, print_duration));
  return rule.preset;
}

bool Parameters::boolean(const std::string& name, bool preset) {
  const std::vector<std::string> words{preset ? "true" : "false", preset ? "false" : "true"};
  return choice(name, words) == "true";
}

std::string Parameters::choice(const std::string& name, const std::vector<std::string>& words) {
  CHECK(!words.empty());
  std::string given = text(name, words.front());
  if (std::find(words.begin(), words.end(), given) != words.end()) return given;
  std::string all;
  for (const std::string& word : words) all += (all.empty() ? "one of " : ", ") + word;
  refuse(name, all);
  return words.front();
}

Resources Parameters::resources(const std::string& name, const std::string& preset) {
  if (auto given = parse_resources(text(name, preset))) return *std::move(given);
  refuse(name, "resources, as in 'cpus:2;mem:1024'");
  return parse_resources(preset).value_or(Resources());
}

std::string Parameters::text(const std::string& name, const std::string& preset) {
  const std::string* const given = find(name);
  return given == nullptr ? preset : *given;
}

}  // namespace meseta
