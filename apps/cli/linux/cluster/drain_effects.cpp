#include "cli/linux/cluster/drain_effects.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/services/common/status_json.hpp"
#include "cli/flags/exit_status.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kEffectsPoll = seconds(1);
// How long a service must block a drain before this is reported. Getting an offer for a replacement
// instance can take a few seconds.
constexpr Duration kStuckDrainDelay = seconds(10);

// Returns the status of each service that the user may see, keyed by a name such as `shop/db`. Jobs
// are left out. Returns an empty map if the request to the master fails.
std::map<std::string, services::ServiceStatus> visible_services(const MasterQuery& master,
                                                                const std::string& query = "") {
  std::map<std::string, services::ServiceStatus> all;
  MasterQuery own = master.copy();
  const auto page = own.get("/services", query);
  if (!page) return all;
  for (const Json space : list_in(*page, "namespaces")) {
    for (const Json service : list_in(space, "services")) {
      services::ServiceStatus one = status_from(service);
      const std::string name = text_in(space, "namespace") + "/" + one.name;
      if (!one.job) all[name] = std::move(one);
    }
  }
  return all;
}

bool may_unblock_soon(const services::ServiceStatus& service) {
  return service.healthy > service.at_least ||
         std::any_of(service.instances.begin(), service.instances.end(),
                     [](const auto& one) { return one.state == "starting"; });
}

std::string health_of(const std::string& name, const services::ServiceStatus& service) {
  return name + " has " + std::to_string(service.healthy) + " of " +
         std::to_string(service.wanted) + " healthy instances" +
         (service.detail.empty() ? "" : " (" + service.detail + ")");
}

}  // namespace

DrainEffects::DrainEffects(const MasterQuery& master, std::set<std::string> hosts)
    : master_(master), hosts_(std::move(hosts)) {
  if (hosts_.empty()) return;
  for (const auto& [name, service] : visible_services(master_)) {
    const auto is_there = [&](const auto& one) { return hosts_.contains(one.hostname); };
    if (std::none_of(service.instances.begin(), service.instances.end(), is_there)) continue;
    affected_.insert(name);
    if (service.at_least > 0) protected_service_ = name;
  }
}

std::string DrainEffects::wait_reason(bool at_the_end) {
  const Duration now = watch_.elapsed();
  if (protected_service_.empty() || (now < next_poll_ && !at_the_end)) return "";
  next_poll_ = now + kEffectsPoll;
  auto before = std::exchange(stuck_since_, {});
  for (const auto& [name, service] : visible_services(master_)) {
    const auto blocks_drain = [&](const auto& one) {
      return one.stop_blocked && hosts_.contains(one.hostname);
    };
    if (std::none_of(service.instances.begin(), service.instances.end(), blocks_drain) ||
        (!at_the_end && may_unblock_soon(service)))
      continue;
    const Duration since = stuck_since_[name] = before.try_emplace(name, now).first->second;
    if (at_the_end || now - since >= kStuckDrainDelay) return health_of(name, service);
  }
  return "";
}

void DrainEffects::warn_of_degraded() const {
  if (affected_.empty()) return;
  for (const auto& [name, service] : visible_services(master_, "instances=false")) {
    if (affected_.contains(name) && service.healthy < service.wanted)
      complain(without_controls("warning: " + health_of(name, service)));
  }
}

}  // namespace meseta::cli
