// AgentReports collects the abilities and conditions that agents have reported to a master, and the
// master's quota limits. The schedulers of services use them for placement, and the pages
// /abilities and /conditions show them.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/master/master.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

class AgentReports {
 public:
  // `master` and `router` must outlive this object.
  AgentReports(const Master& master, const SessionRouter& router);

  // Returns the abilities of all connected agents. The same object is returned for as long as
  // nothing has changed. The master must be the leader.
  [[nodiscard]] std::shared_ptr<const services::ClusterAbilities> abilities();
  // Returns the resource limits of roles and teams, with their current use. The list is empty
  // unless the master is the leader.
  [[nodiscard]] std::vector<services::QuotaLimit> quota_limits() const;
  // Returns the page /abilities. The master must be the leader. The agents are left out if the
  // request's parameter `revision` equals the current revision.
  [[nodiscard]] HttpResponse abilities_page(const HttpRequest& request, const Subject& reader);

  // Returns the page /conditions. It lists the conditions of this master and, if the master is the
  // leader, the conditions of its agents.
  [[nodiscard]] HttpResponse conditions_page(const std::string& address) const;

 private:
  const Master& master_;
  const SessionRouter& router_;
  // The counters of the master and the router at the time when `abilities_` was computed. When one
  // of them changes, `abilities_` is computed again.
  std::array<std::uint64_t, 5> counters_{};
  std::shared_ptr<const services::ClusterAbilities> abilities_;
  // The ids of the agents in each group of `abilities_`.
  std::vector<std::vector<std::string>> ids_;
  std::string origin_;
  std::uint64_t revision_ = 0;
};

}  // namespace meseta
