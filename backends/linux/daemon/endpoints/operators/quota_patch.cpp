#include "backends/linux/daemon/endpoints/operators/quota_patch.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/page_values.hpp"

namespace meseta {

namespace {

using QuotaSetting = std::pair<std::string_view, bool api::KeptQuota::*>;

constexpr auto kQuotaSettings = std::to_array<QuotaSetting>({
    {"guarantees", &api::KeptQuota::guarantees},
    {"limits", &api::KeptQuota::limits},
    {"lend", &api::KeptQuota::lend},
    {"priority", &api::KeptQuota::priority},
    {"priority_max", &api::KeptQuota::priority_max},
});

}  // namespace

Result<api::MasterChange> read_quota_patch(const std::string& role, const std::string& body) {
  simdjson::dom::parser parser;
  Json patch;
  if (parser.parse(body).get(patch) != simdjson::SUCCESS || !patch.is_object())
    return refuse("Expected a JSON object as the body");
  api::KeptQuota kept;
  std::string force = "false";
  std::vector<std::pair<std::string, std::string>> config{{"role", json_quoted(role)}};
  for (const auto& [key, value] : members_in(patch, "")) {
    if (key == "force") {
      force = simdjson::minify(value);
      continue;
    }
    const auto* const setting = std::ranges::find(kQuotaSettings, key, &QuotaSetting::first);
    if (setting == kQuotaSettings.end()) {
      return refuse(quote_input(key) +
                    ": expected guarantees, limits, lend, priority, priority_max or force");
    }
    kept.*setting->second = false;
    if (!value.is_null()) config.emplace_back(key, simdjson::minify(value));
  }
  const std::string update =
      json_object({{"force", force}, {"quota_configs", json_array({json_object(config)})}});
  auto call = api::read_master_call(
      json_object({{"type", json_quoted("UPDATE_QUOTA")}, {"update_quota", update}}),
      api::Encoding::Json);
  TRY(call);
  api::MasterChange change = std::get<api::MasterChange>(*std::move(call));
  change.kept_quota = kept;
  return change;
}

void keep_quota_settings(const Quota& present, const api::KeptQuota& kept, QuotaConfig& config) {
  const auto append_to = [](std::vector<Quantities::Amount>& amounts) {
    return [&amounts](const ResourceName& name, Quantity amount) {
      amounts.push_back({name, amount});
    };
  };
  if (kept.guarantees) present.guarantee.for_each(append_to(config.guarantees));
  if (kept.limits) present.limits.for_each(append_to(config.limits));
  if (kept.lend) config.lend = present.lend;
  if (kept.priority) config.priority = present.priority;
  if (kept.priority_max) config.priority_max = present.priority_max;
}

}  // namespace meseta
