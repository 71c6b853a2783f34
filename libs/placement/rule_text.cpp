#include "placement/rule_text.hpp"

#include <algorithm>
#include <array>

#include "engine/base/try.hpp"
#include "placement/matcher.hpp"

namespace meseta::placement {

namespace {

struct Comparison {
  std::string_view sign;
  Condition::Kind kind;
  bool negated;
};
constexpr std::array<Comparison, 8> kComparisons{{{"==", Condition::Kind::Equals, false},
                                                  {"!=", Condition::Kind::Equals, true},
                                                  {"=~", Condition::Kind::Matches, false},
                                                  {"!~", Condition::Kind::Matches, true},
                                                  {"in", Condition::Kind::In, false},
                                                  {"notin", Condition::Kind::In, true},
                                                  {">", Condition::Kind::Greater, false},
                                                  {"<", Condition::Kind::Less, false}}};
constexpr std::array<std::string_view, 3> kEffects{":NoSchedule", ":NoExecute",
                                                   ":PreferNoSchedule"};

std::string_view without_blanks(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return text.substr(0, text.find_last_not_of(' ') + 1);
}

std::string_view bare_value(std::string_view text) {
  text = without_blanks(text);
  const bool quoted =
      text.size() > 1 && (text[0] == '"' || text[0] == '\'') && text.back() == text[0];
  return quoted ? text.substr(1, text.size() - 2) : text;
}

std::string written_value(std::string_view value) {
  const bool plain = !value.empty() && bare_value(value) == value;
  return plain ? std::string(value) : "'" + std::string(value) + "'";
}

Result<std::string> parse_values(const std::string& text) {
  constexpr const char* kExpected = "expected values in parentheses, as in 'rack in (a, b)'";
  if (!text.starts_with('(') || !text.ends_with(')')) return refuse(kExpected);
  const Condition raw{.kind = Condition::Kind::In, .text = text.substr(1, text.size() - 2)};
  std::string values;
  for (const std::string_view value : values_of(raw)) {
    if (without_blanks(value).empty()) return refuse(kExpected);
    values.append(bare_value(value)).push_back(',');
  }
  values.pop_back();
  return values;
}

}  // namespace

Result<Condition> parse_condition(std::string_view text, TextMatchers& matchers) {
  constexpr const char* kExpected =
      "expected NAME, !NAME, or NAME followed by an operator (==, !=, =~, !~, <, >, in, notin) and "
      "a value, as in 'rack == a'";
  text = without_blanks(text);
  const bool absent = text.starts_with('!');
  if (absent) text.remove_prefix(1);
  const std::size_t end = std::min(text.find_first_of(" =!~<>"), text.size());
  Condition condition{.property = std::string(text.substr(0, end)), .negated = absent};
  const std::string_view rest = without_blanks(text.substr(end));
  if (condition.property.empty() || (absent && !rest.empty())) return refuse(kExpected);
  if (rest.empty()) return condition;
  const auto* const comparison =
      std::find_if(kComparisons.begin(), kComparisons.end(),
                   [&](const Comparison& one) { return rest.starts_with(one.sign); });
  if (comparison == kComparisons.end() || rest == comparison->sign) return refuse(kExpected);
  condition.kind = comparison->kind;
  condition.negated = comparison->negated;
  condition.text = bare_value(rest.substr(comparison->sign.size()));
  if (condition.kind == Condition::Kind::Matches) {
    TRY(matchers.compile(condition.text));
  } else if (condition.kind == Condition::Kind::In) {
    const auto values = parse_values(condition.text);
    TRY(values);
    condition.text = *values;
  } else if (condition.kind != Condition::Kind::Equals && !integer_of(condition.text)) {
    return refuse("expected an integer after < or >, as in 'cores > 4'");
  }
  return condition;
}

Result<Toleration> parse_toleration(std::string_view text) {
  Toleration toleration;
  text = without_blanks(text);
  if (const std::size_t colon = text.find(':'); colon != std::string_view::npos) {
    const auto* const effect = std::find(kEffects.begin(), kEffects.end(), text.substr(colon));
    if (effect == kEffects.end())
      return refuse("expected NoSchedule, NoExecute or PreferNoSchedule after the colon");
    toleration.effect = static_cast<Effect>(effect - kEffects.begin());
    text = text.substr(0, colon);
  }
  const std::size_t sign = text.find('=');
  if (sign == 0 || text.empty() || text.find(' ') != std::string_view::npos ||
      sign != text.rfind('=')) {
    return refuse("expected KEY or KEY=VALUE without spaces, as in 'gpu=true'");
  }
  if (sign != std::string_view::npos) toleration.value = text.substr(sign + 1);
  if (text.substr(0, sign) != "*") toleration.key = text.substr(0, sign);
  return toleration;
}

Result<Taint> parse_taint(std::string_view text) {
  const auto parts = parse_toleration(text);
  TRY(parts);
  if (parts->key.empty()) return refuse("only a toleration can have the key *; expected a name");
  return Taint{parts->key, parts->value.value_or(""), parts->effect.value_or(Effect::NoSchedule)};
}

Result<HostPort> parse_host_port(std::string_view text) {
  HostPort host_port;
  if (const std::size_t slash = text.find('/'); slash != std::string_view::npos) {
    host_port.protocol = text.substr(slash + 1);
    for (char& letter : host_port.protocol) letter = static_cast<char>(letter | ('a' - 'A'));
    text = text.substr(0, slash);
  }
  if (const std::size_t colon = text.rfind(':'); colon != std::string_view::npos) {
    if (text.substr(0, colon) != "0.0.0.0") host_port.address = text.substr(0, colon);
    text.remove_prefix(colon + 1);
  }
  const std::int64_t number = integer_of(text).value_or(0);
  const bool known =
      host_port.protocol == "tcp" || host_port.protocol == "udp" || host_port.protocol == "sctp";
  if (number < 1 || number > UINT16_MAX || !known || integer_of(host_port.address)) {
    return refuse("expected a port from 1 to 65535, as in '80', '53/udp' or '10.0.0.1:80'");
  }
  host_port.number = static_cast<std::uint32_t>(number);
  return host_port;
}

std::string to_string(const Condition& condition) {
  for (const Comparison& one : kComparisons) {
    if (one.kind != condition.kind || one.negated != condition.negated) continue;
    std::string values;
    for (const std::string_view value : values_of(condition)) {
      values += (values.empty() ? "" : ", ") + written_value(value);
    }
    return condition.property + " " + std::string(one.sign) + " " +
           (one.kind == Condition::Kind::In ? "(" + values + ")" : values);
  }
  return (condition.negated ? "!" : "") + condition.property;
}

std::string to_string(const Toleration& toleration) {
  std::string text = toleration.key.empty() ? "*" : toleration.key;
  if (toleration.value) text += "=" + *toleration.value;
  if (toleration.effect) text += kEffects.at(static_cast<std::size_t>(*toleration.effect));
  return text;
}

std::string to_string(const Taint& taint) {
  const auto value = taint.value.empty() ? std::nullopt : std::optional(taint.value);
  return to_string(Toleration{taint.key, value, taint.effect});
}

std::string to_string(const HostPort& port) {
  return (port.address.empty() ? "" : port.address + ":") + std::to_string(port.number) +
         (port.protocol == "tcp" ? "" : "/" + port.protocol);
}

std::string describe(const Selector& selector) {
  std::string text;
  for (const Condition& one : selector) text += (text.empty() ? "" : " and ") + to_string(one);
  return text.empty() ? "any" : text;
}

}  // namespace meseta::placement
