#include "planning/import/kubernetes_fact_labels.hpp"

#include <algorithm>

#include "placement/matcher.hpp"
#include "placement/rule_text.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::planning::kubernetes {

void encode_amounts(const Amounts& amounts, const std::string& prefix, Labels& to) {
  for (const auto& [name, amount] : amounts) {
    if (find_label(to, prefix + name) == nullptr)
      to.push_back({prefix + name, std::to_string(amount)});
  }
}

Amounts decode_amounts(const Labels& labels, std::string_view prefix) {
  Amounts found;
  for (const placement::Label& label : labels) {
    if (!label.name.starts_with(prefix)) continue;
    const std::string name = label.name.substr(prefix.size());
    if (name.starts_with('.')) continue;
    found[name] =
        std::clamp<std::int64_t>(placement::integer_of(label.value).value_or(0), 0, kAmountMax);
  }
  return found;
}

void encode_selector(const Selector& selector, const std::string& prefix, Labels& to) {
  for (std::size_t i = 0; i < selector.size(); ++i)
    to.push_back({prefix + std::to_string(i + 1), placement::to_string(selector[i])});
}

Selector decode_selector(const Labels& labels, std::string_view prefix) {
  Selector found;
  Re2Matchers matchers;
  for (const placement::Label& label : labels) {
    if (!label.name.starts_with(prefix)) continue;
    const auto one = placement::parse_condition(label.value, matchers);
    if (one && one->kind != Condition::Kind::Matches) found.push_back(*one);
  }
  return found;
}

}  // namespace meseta::planning::kubernetes
