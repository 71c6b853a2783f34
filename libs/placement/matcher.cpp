#include "placement/matcher.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/constraints/agent_facts.hpp"

namespace meseta::placement {

namespace {

// The cache of compiled regular expressions is cleared when it exceeds this size, so that the
// expressions of old versions do not accumulate.
constexpr std::size_t kCompiledMax = 1'000;

}  // namespace

std::optional<std::string> property_of(const AgentInfo& agent, std::string_view name) {
  if (name == "hostname") return agent.hostname.str();
  if (name == "domain" && !agent.domain.empty()) return agent.domain.str();
  if (name == "region" || name == "zone") {
    const AgentFacts facts = AgentFacts::of({}, agent.domain.view(), {});
    if (const auto& part = name == "zone" ? facts.zone : facts.region) return part->str();
  }
  const Attribute* const attribute = agent.attributes.find(name);
  if (attribute == nullptr) return std::nullopt;
  return meseta::to_string(*attribute).substr(name.size() + 1);  // Drop the prefix `name:`.
}

std::optional<std::int64_t> integer_of(std::string_view text) {
  std::int64_t value = 0;
  const char* const end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, value);
  return stopped == end && error == std::errc{} ? std::optional(value) : std::nullopt;
}

std::vector<std::string_view> values_of(const Condition& condition) {
  const std::string_view text = condition.text;
  if (condition.kind != Condition::Kind::In) return {text};
  std::vector<std::string_view> values;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t comma = std::min(text.find(',', at), text.size());
    values.push_back(text.substr(at, comma - at));
    at = comma + 1;
  }
  return values;
}

bool Matcher::holds(const Condition& condition, const AgentInfo& agent) {
  const std::optional<std::string> value = property_of(agent, condition.property);
  return holds_for(condition, value ? &*value : nullptr);
}

bool Matcher::holds_for(const Condition& condition, const std::string* value) {
  using Kind = Condition::Kind;
  if (value == nullptr) return condition.negated;
  if (condition.kind == Kind::Exists) return !condition.negated;
  if (condition.kind == Kind::Equals) return (*value == condition.text) != condition.negated;
  if (condition.kind == Kind::In) {
    const std::vector<std::string_view> values = values_of(condition);
    return (std::find(values.begin(), values.end(), *value) != values.end()) != condition.negated;
  }
  if (condition.kind == Kind::Greater || condition.kind == Kind::Less) {
    const auto has = integer_of(*value);
    const auto bound = integer_of(condition.text);
    const bool beyond = has && bound && (condition.kind == Kind::Less ? has < bound : has > bound);
    return beyond != condition.negated;
  }
  if (compiled_.size() > kCompiledMax) compiled_.clear();
  std::unique_ptr<TextMatcher>& matcher = compiled_[condition.text];
  if (!matcher) {
    auto compiled = matchers_->compile(condition.text);
    // The expression was checked when it was parsed, so it can only fail here if a program with
    // another version of the regex library has stored it.
    if (!compiled) return false;
    matcher = *std::move(compiled);
  }
  return matcher->matches(*value) != condition.negated;
}

}  // namespace meseta::placement
