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

  // Returns the same object for as long as nothing has changed. The master must lead for this call
  // and for the next two.
  [[nodiscard]] std::shared_ptr<const services::ClusterAbilities> abilities();
  [[nodiscard]] std::vector<services::QuotaLimit> quota_limits() const;
  // The page /abilities. It leaves out the agents if the parameter `revision` is the present one.
  [[nodiscard]] HttpResponse abilities_page(const HttpRequest& request, const Subject& reader);

  // The page /conditions: those of this master, and if it leads, those of its agents.
  [[nodiscard]] HttpResponse conditions_page(const std::string& address) const;

 private:
  const Master& master_;
  const SessionRouter& router_;
  std::array<std::uint64_t, 5> counters_{};  // They change whenever an agent or a report does.
  std::shared_ptr<const services::ClusterAbilities> abilities_;
  std::vector<std::vector<std::string>> ids_;  // The ids of the agents of each group.
  std::string origin_;
  std::uint64_t revision_ = 0;
};

}  // namespace meseta
