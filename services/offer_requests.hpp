// OfferRequests is what the scheduler of services asks the master for.
//
// A service that lacks instances asks for as many copies as it lacks and has, spread over the
// agents. So it is offered enough agents to choose those with its fewest instances, however large
// the cluster is, and declines the rest.
//
// Its role is offered all agents instead if the choice needs them: for constraints, `spread`,
// agents with planned maintenance, or more than kCopiesMax copies. That is also so after kPatience
// without a launch, as only an offer shows what an agent lacks. Mesos ignores demands, and always
// offers all.
//
// A master that preempts would end tasks for the spare copies, and for a demand that is withdrawn.
// There the order is reversed: all offers for kPatience, then exactly the copies that are missing.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>

#include "engine/scheduler/policy.hpp"
#include "services/state.hpp"

namespace meseta::services {

class OfferRequests {
 public:
  static constexpr std::uint32_t kCopiesMax = 1'000;
  static constexpr Duration kPatience = milliseconds(250);

  struct Need {
    const Service* service;
    std::uint32_t missing;
    std::vector<std::string> whole;  // Roles in which it needs all offers, instead of copies.
  };

  // Makes the calls for these needs. `used`: offers on demand were answered since the last call.
  // Returns whether offers must be revived.
  [[nodiscard]] bool ask(std::span<const Need> needs, bool used, Time now, Calls& calls);
  // The same for a master that preempts. `roles`: those of all services.
  [[nodiscard]] bool ask_for_room(std::span<const Text> roles, std::span<const Need> needs,
                                  bool used, Time now, Calls& calls);
  // When the patience of a service ends. kTimeMax: none waits for that.
  [[nodiscard]] Time next() const { return next_; }
  // The next ask() sends each demand, even if it has not changed.
  void forget();

 private:
  struct Asked {
    RoleDemand demand;
    bool current = true;
  };

  // `comparing`: the roles that need all offers.
  [[nodiscard]] bool send(std::map<std::string, RoleDemand> demands,
                          const std::set<std::string>& comparing, bool used, Calls& calls);

  std::map<std::string, Asked> asked_;  // By role. Those that never had a demand are absent.
  Time next_ = kTimeMax;
};

}  // namespace meseta::services
