#include "model/reader/cost_profile.hpp"

#include <algorithm>
#include <map>

#include "api/meseta/scenario.pb.h"
#include "engine/base/check.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/known_names.hpp"
#include "text/place.hpp"
#include "text/yaml.hpp"

namespace meseta {

const std::map<std::string_view, std::string_view>& embedded_cost_profiles();

namespace {

constexpr Duration kProfileCostMax = seconds(1);

std::vector<std::string> types_with_costs() {
  const auto& costs = *scenario::MessageCosts::descriptor();
  std::vector<std::string> types;
  types.reserve(static_cast<std::size_t>(costs.field_count()));
  for (int i = 0; i < costs.field_count(); ++i) types.push_back(costs.field(i)->name());
  return types;
}

// Reports an error unless `node` is a map whose keys are all in `keys`.
void expect_profile_map(const YamlNode& node, const std::string& name,
                        const std::vector<std::string>& keys, Findings& findings) {
  if (node.kind != YamlNode::Kind::Map) {
    findings.refuse(node.place, name + " is " + describe(node) +
                                    "; expected a map with keys such as " + keys.front());
  }
  for (const YamlEntry& entry : node.entries) {
    if (std::find(keys.begin(), keys.end(), entry.key) != keys.end()) continue;
    findings.refuse(entry.place, "unknown key " + quote_input(entry.key) + " in " + name +
                                     known_names(entry.key, keys, "no key"));
  }
}

Duration profile_duration(const YamlNode& cost, const std::string& key, Findings& findings) {
  const YamlNode* const node = cost.find(key);
  if (node == nullptr) return {};
  const auto value = parse_duration(node->text);
  if (value && *value >= 0 && *value <= kProfileCostMax.ns) return nanoseconds(*value);
  findings.refuse(node->place, key + " is " + describe(*node) +
                                   "; expected a duration from 0s to 1s, such as 12.5us");
  return {};
}

}  // namespace

Result<CostProfile> parse_cost_profile(std::string_view yaml, const std::string& file_name) {
  const Sources sources{.file = file_name, .overrides = {}};
  const auto root = parse_yaml(yaml, sources);
  TRY(root);
  Findings findings(sources);
  expect_profile_map(*root, "the profile", {"costs", "machine", "method"}, findings);
  const YamlNode* const costs = root->find("costs");
  if (costs == nullptr) {
    findings.refuse(root->place,
                    "the profile has no key 'costs'; expected a file in the format that `meseta "
                    "calibrate` writes");
    return std::unexpected(*findings.error());
  }
  expect_profile_map(*costs, "costs", types_with_costs(), findings);
  CostProfile profile;
  for (const YamlEntry& entry : costs->entries) {
    expect_profile_map(entry.value, entry.key, {"base", "per_item", "per_1000_agents"}, findings);
    profile.push_back(
        {.type = entry.key,
         .base = profile_duration(entry.value, "base", findings),
         .per_item = profile_duration(entry.value, "per_item", findings),
         .per_1000_agents = profile_duration(entry.value, "per_1000_agents", findings)});
  }
  if (findings.any()) return std::unexpected(*findings.error());
  std::sort(profile.begin(), profile.end(),
            [](const auto& a, const auto& b) { return a.type < b.type; });
  return profile;
}

const CostProfile& default_cost_profile() {
  static const Result<CostProfile> kProfile =
      parse_cost_profile(embedded_cost_profiles().at("default.yaml"), "default.yaml");
  CHECK(kProfile.has_value());
  return *kProfile;
}

}  // namespace meseta
