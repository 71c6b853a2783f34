#include "planning/import/kubernetes_selectors.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "placement/matcher.hpp"

namespace meseta::planning::kubernetes {

namespace {

bool is_label_text(std::string_view text) {
  constexpr std::size_t kKeyBytesMax = 317;
  const auto allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.' || c == '/';
  };
  return text.size() <= kKeyBytesMax && !text.starts_with('.') &&
         std::all_of(text.begin(), text.end(), allowed);
}

Selector read_equalities(Field map) {
  Selector all;
  for (const Field one : map.members()) {
    if (one.key().empty() || !is_label_text(one.key()))
      one.refuse("a key such as example.com/pool");
    all.push_back({std::string(one.key()), Condition::Kind::Equals, false, read_value(one)});
  }
  std::sort(all.begin(), all.end());
  return all;
}

}  // namespace

std::string read_key(Field key) {
  std::string text = key.scalar();
  if (text.empty() || !is_label_text(text)) key.refuse("a key such as example.com/pool");
  return text;
}

std::string read_value(Field value) {
  std::string text = value.scalar();
  if (!is_label_text(text)) value.refuse("a value of letters, digits, '-', '_' and '.'");
  return text;
}

Labels read_labels(Field map) {
  Labels labels;
  for (const Field one : map.members()) {
    if (one.key().starts_with('.')) one.refuse("a key that begins with a letter or a digit");
    labels.push_back({std::string(one.key()), one.scalar()});
  }
  std::sort(labels.begin(), labels.end(),
            [](const auto& a, const auto& b) { return a.name < b.name; });
  return labels;
}

const std::string* find_label(const Labels& labels, std::string_view key) {
  for (const placement::Label& label : labels) {
    if (label.name == key) return &label.value;
  }
  return nullptr;
}

std::string node_property(std::string key) {
  if (is_one_of(key, {"hostname", "domain", "region", "zone"})) key.insert(0, 1, '.');
  return key;
}

Condition having(std::string key) { return {.property = std::move(key)}; }

Condition one_of(std::string key, std::vector<std::string> values) {
  if (values.empty()) return having(kUnmatchableLabel);
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
  return {std::move(key), values.size() == 1 ? Condition::Kind::Equals : Condition::Kind::In, false,
          join_texts(values, ",")};
}

Condition negated(Condition condition) {
  condition.negated = !condition.negated;
  return condition;
}

bool selects_labels(const Selector& selector, const Labels& labels) {
  placement::Matcher matcher(nullptr);
  return std::ranges::all_of(selector, [&](const Condition& one) {
    return matcher.holds_for(one, find_label(labels, one.property));
  });
}

Condition read_expression(Field expression, std::string key) {
  const auto test =
      expression["operator"].choice({"", "In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"});
  if (test.empty()) expression["operator"].refuse("an operator such as In");
  if (test == "Exists") return having(std::move(key));
  if (test == "DoesNotExist") return negated(having(std::move(key)));
  std::vector<std::string> values;
  for (const Field value : expression["values"].items()) values.push_back(read_value(value));
  if (values.empty()) expression["values"].refuse("at least one value");
  Condition condition = one_of(std::move(key), std::move(values));
  condition.negated = test == "NotIn";
  if (test != "Gt" && test != "Lt") return condition;
  if (!placement::integer_of(condition.text)) return having(kUnmatchableLabel);
  condition.kind = test == "Gt" ? Condition::Kind::Greater : Condition::Kind::Less;
  return condition;
}

Selector read_label_selector(Field selector) {
  if (!selector) return {having(kUnmatchableLabel)};
  for (const Field part : selector.members()) {
    if (is_one_of(part.key(), {"matchLabels", "matchExpressions"})) continue;
    part.refuse("only matchLabels and matchExpressions in a selector");
  }
  Selector all = read_equalities(selector["matchLabels"]);
  for (const Field one : selector["matchExpressions"].items()) {
    all.push_back(read_expression(one, read_key(one["key"])));
  }
  return all;
}

Selector read_node_labels(Field map) {
  Selector all = read_equalities(map);
  for (Condition& one : all) one.property = node_property(std::move(one.property));
  return all;
}

Selector parse_node_labels(std::string text) {
  std::erase(text, ' ');
  Selector all;
  if (text.empty()) return all;
  const Condition list{.kind = Condition::Kind::In, .text = std::move(text)};
  for (const std::string_view pair : placement::values_of(list)) {
    const std::size_t sign = pair.find('=');
    const std::string key(pair.substr(0, sign));
    const std::string value(pair.substr(sign + 1));
    if (sign == 0 || sign == std::string_view::npos || !is_label_text(key) || !is_label_text(value))
      return {having(kUnmatchableLabel)};
    all.push_back(one_of(node_property(key), {value}));
  }
  return all;
}

Selector read_node_term(Field term) {
  Selector all;
  for (const Field one : term["matchExpressions"].items()) {
    all.push_back(read_expression(one, node_property(read_key(one["key"]))));
  }
  for (const Field one : term["matchFields"].items()) {
    if (one["key"].text() != "metadata.name") one["key"].refuse("metadata.name");
    all.push_back(read_expression(one, "hostname"));
  }
  return all;
}

std::vector<Selector> read_node_terms(Field selector) {
  std::vector<Selector> any;
  for (const Field term : selector["nodeSelectorTerms"].items()) {
    Selector all = read_node_term(term);
    if (!all.empty()) any.push_back(std::move(all));
  }
  if (selector && any.empty()) any.push_back({having(kUnmatchableLabel)});
  return any;
}

placement::Effect effect_of(std::string_view name) {
  if (name == "PreferNoSchedule") return placement::Effect::PreferNoSchedule;
  return name == "NoExecute" ? placement::Effect::NoExecute : placement::Effect::NoSchedule;
}

std::vector<placement::Toleration> read_tolerations(Field list) {
  std::vector<placement::Toleration> all;
  for (const Field one : list.items()) {
    const auto effect = one["effect"].choice({"", "NoSchedule", "NoExecute", "PreferNoSchedule"});
    const auto test = one["operator"].choice({"Equal", "Exists", "Gt", "Lt"});
    if (test == "Gt" || test == "Lt") continue;
    // Skip the two default tolerations that every pod gets. They make no node usable, because a
    // node with one of these taints also has the same taint with NoSchedule.
    if (effect == "NoExecute" && one["tolerationSeconds"] &&
        is_one_of(one["key"].text(),
                  {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"})) {
      continue;
    }
    placement::Toleration& toleration = all.emplace_back();
    toleration.key = read_value(one["key"]);
    if (test == "Equal") toleration.value = read_value(one["value"]);
    if (!effect.empty()) toleration.effect = effect_of(effect);
  }
  return all;
}

}  // namespace meseta::planning::kubernetes
