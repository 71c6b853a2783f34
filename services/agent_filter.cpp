#include "services/agent_filter.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/constraints/agent_facts.hpp"

namespace meseta::services {

namespace {

constexpr std::size_t kCompiledMax = 1'000;  // Then expressions of old versions are dropped.

struct Comparison {
  std::string_view sign;
  Constraint::Kind kind;
  bool negated;
};
constexpr std::array<Comparison, 4> kComparisons{{{"==", Constraint::Kind::Equals, false},
                                                  {"!=", Constraint::Kind::Equals, true},
                                                  {"=~", Constraint::Kind::Matches, false},
                                                  {"!~", Constraint::Kind::Matches, true}}};

std::string_view without_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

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
  return meseta::to_string(*attribute).substr(name.size() + 1);  // After `name:`.
}

Result<Constraint> parse_constraint(std::string_view text, TextMatchers& matchers) {
  constexpr const char* kExpected =
      "expected NAME, !NAME, or NAME with ==, !=, =~ or !~ and a value, as in 'rack == a'";
  text = without_blanks(text);
  const bool absent = text.starts_with('!');
  if (absent) text.remove_prefix(1);
  const std::size_t end = std::min(text.find_first_of(" =!~<>"), text.size());
  Constraint made{.property = std::string(text.substr(0, end)), .negated = absent};
  const std::string_view rest = without_blanks(text.substr(end));
  if (made.property.empty() || (absent && !rest.empty())) return refuse(kExpected);
  if (rest.empty()) return made;
  const auto* const comparison =
      std::find_if(kComparisons.begin(), kComparisons.end(),
                   [&](const Comparison& one) { return rest.starts_with(one.sign); });
  if (comparison == kComparisons.end() || rest.size() == 2) return refuse(kExpected);
  made.kind = comparison->kind;
  made.negated = comparison->negated;
  made.text = without_blanks(rest.substr(2));
  const char quote = made.text.front();
  if ((quote == '"' || quote == '\'') && made.text.size() > 1 && made.text.back() == quote) {
    made.text = made.text.substr(1, made.text.size() - 2);
  }
  if (made.kind == Constraint::Kind::Matches) {
    TRY(matchers.compile(made.text));
  }
  return made;
}

std::string to_string(const Constraint& constraint) {
  for (const Comparison& one : kComparisons) {
    if (one.kind != constraint.kind || one.negated != constraint.negated) continue;
    return constraint.property + " " + std::string(one.sign) + " " + constraint.text;
  }
  return (constraint.negated ? "!" : "") + constraint.property;
}

bool AgentFilter::holds(const Constraint& constraint, const AgentInfo& agent) {
  const std::optional<std::string> value = property_of(agent, constraint.property);
  if (!value) return constraint.negated;
  if (constraint.kind == Constraint::Kind::Exists) return !constraint.negated;
  if (constraint.kind == Constraint::Kind::Equals) {
    return (*value == constraint.text) != constraint.negated;
  }
  if (compiled_.size() > kCompiledMax) compiled_.clear();
  std::unique_ptr<TextMatcher>& matcher = compiled_[constraint.text];
  if (!matcher) {
    auto compiled = matchers_->compile(constraint.text);
    if (!compiled) return false;  // It was stored by a program with another version of the library.
    matcher = *std::move(compiled);
  }
  return matcher->matches(*value) != constraint.negated;
}

}  // namespace meseta::services
