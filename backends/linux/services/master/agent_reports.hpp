// AgentReports are what the agents of a master have said about themselves, together with the
// master's quotas. The schedulers of services place by them, and two pages show them.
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
  // Both arguments must outlive it.
  AgentReports(const Master& master, const SessionRouter& router);

  // Returns the same object for as long as nothing has changed. The master must lead.
  [[nodiscard]] std::shared_ptr<const services::ClusterAbilities> abilities();
  // Returns an empty list unless the master leads.
  [[nodiscard]] std::vector<services::QuotaLimit> quota_limits() const;
  // Returns the page /abilities of a master that leads. It leaves out the agents if the parameter
  // `revision` is the present one.
  [[nodiscard]] HttpResponse abilities_page(const HttpRequest& request, const Subject& reader);

  // Returns the page /conditions, with the conditions of this master, and of its agents if it
  // leads.
  [[nodiscard]] HttpResponse conditions_page(const std::string& address) const;

 private:
  const Master& master_;
  const SessionRouter& router_;
  // The counters of the master and the router when `abilities_` was made.
  std::array<std::uint64_t, 5> counters_{};
  std::shared_ptr<const services::ClusterAbilities> abilities_;
  std::vector<std::vector<std::string>> ids_;  // The ids of the agents of each group.
  std::string origin_;
  std::uint64_t revision_ = 0;
};

}  // namespace meseta
