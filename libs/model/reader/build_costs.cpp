// This file builds the `costs` section of a scenario, including the cost profile that the section
// selects.
#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "model/reader/builders.hpp"
#include "model/reader/cost_profile.hpp"

namespace meseta {

namespace {

CostProfile build_profile(const scenario::Costs& from, FileReader& files,
                          const Building& building) {
  const auto& [places, findings] = building;
  if (!from.has_profile()) {
    const bool has_own = places.given(from, "receive") || places.given(from, "handle");
    return has_own ? CostProfile{} : default_cost_profile();
  }
  if (from.profile() == "default") return default_cost_profile();
  if (from.profile() == "none") return {};
  const TextPlace place = places.of(from, "profile");
  std::filesystem::path path(from.profile());
  if (!place.overridden()) {
    path = std::filesystem::path(findings.sources().file).parent_path() / path;
  }
  const std::string name = normalized_path(path);
  const auto text = files.read(name);
  if (!text) {
    findings.refuse(
        place, text.error().message + " (profile must be default, none or the path of a file)");
    return {};
  }
  auto profile = parse_cost_profile(*text, name);
  if (profile) return *std::move(profile);
  findings.refuse(profile.error());
  return {};
}

CostSpec own_costs(const scenario::Costs& from) {
  CostSpec costs;
  costs.receive = nanoseconds(from.receive());
  costs.inbox_max = from.inbox_max();
  costs.inbox_per_session_max = from.inbox_per_session_max();
  const auto& type = *scenario::MessageCosts::descriptor();
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    const std::int64_t cost = from.handle().GetReflection()->GetInt64(from.handle(), &field);
    if (cost > 0)
      costs.handle.push_back({.type = std::string(field.name()), .cost = nanoseconds(cost)});
  }
  std::sort(costs.handle.begin(), costs.handle.end(),
            [](const auto& a, const auto& b) { return a.type < b.type; });
  return costs;
}

}  // namespace

CostSpec build_costs(const scenario::Costs& from, FileReader& files, const Building& building) {
  CostSpec costs = own_costs(from);
  costs.master = build_profile(from, files, building);
  if (costs.master.empty() || costs.receive > Duration{} || !costs.handle.empty()) return costs;
  // A real master under load stops reading from its connections instead of breaking sessions. So if
  // the costs come only from a profile, the inboxes are practically unlimited by default.
  if (!building.places.given(from, "inbox_max")) costs.inbox_max = kLongestInbox;
  if (!building.places.given(from, "inbox_per_session_max"))
    costs.inbox_per_session_max = kLongestInbox;
  return costs;
}

}  // namespace meseta
