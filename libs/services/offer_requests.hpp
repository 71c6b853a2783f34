// OfferRequests decides which offers the scheduler of services requests from the master.
//
// A service that lacks instances sends a demand. The demand asks for one copy of the instance's
// shape for each missing and each existing instance, spread over the agents. So however large the
// cluster is, the service is offered enough agents to choose the agents on which it has the fewest
// instances. It declines the other offers.
//
// The service's role asks for the offers of all agents instead if the choice needs them: for
// constraints, for `spread`, for agents with planned maintenance, or for more than kCopiesMax
// copies. The role also does so after kPatience without a launch, because only an offer shows what
// an agent lacks. Mesos ignores demands, and always offers all agents.
//
// A master that preempts would kill tasks for the spare copies, and also for a demand that is later
// withdrawn. With such a master the order is reversed: the role first gets all offers for
// kPatience, and then demands exactly the missing copies. If a need cannot be expressed as a shape,
// the role makes a "scan": it gets all offers for the time kScanDuration, and then sends its demand
// again. If victims are still ending by then, the master assigns their resources to the demand
// again.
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
  // How long a role gets the offers of all agents when it suspends its demand. This is long enough
  // for the offers to arrive and be compared.
  static constexpr Duration kScanDuration = milliseconds(2'500);
  static constexpr Duration kScanPauseMin = seconds(5);
  // The pause between two periods in which a role gets all offers, if the role has a demand
  // waiting. Without a waiting demand, the pause is kScanPauseMin.
  static constexpr Duration kScanPauseMax = seconds(30);

  struct ExactDemand {
    std::string role;
    CountedShape copies;
    // A narrower shape that is demanded instead of the shape in `copies` for the first
    // `preferred_for` of the wait. It can be null.
    Ref<DemandShape> preferred = {};
    Duration preferred_for = {};
  };

  struct Need {
    const Service* service;
    std::uint32_t missing;
    // The roles in which the service needs the offers of all agents instead of a demand.
    std::vector<std::string> all_offer_roles;
    // The demands to send to a master that preempts. With such a master, they are used instead of
    // `all_offer_roles`.
    std::vector<ExactDemand> demands = {};
    // The number of things that the service needs and that only the offers of all agents can show.
    // When this number grows, the role gets all offers for the time kScanDuration.
    std::uint32_t scan_needs = 0;
    // True if the role should get the offers of all agents again at regular intervals.
    bool rescans = false;
    // The number of agents that the service avoids because of failures. Its demand asks for this
    // many extra copies.
    std::size_t avoided = 0;
  };

  // Sends the demands for these needs to a master that does not preempt. `used` must be true if
  // offers that were made for a demand have been answered since the last call. Returns true if the
  // caller must revive offers.
  [[nodiscard]] bool ask(std::span<const Need> needs, bool used, Time now, Calls& calls);
  // Sends the demands for these needs to a master that preempts. `roles` lists the roles of all
  // services. `used` and the result have the same meaning as in ask().
  [[nodiscard]] bool ask_with_preemption(std::span<const Text> roles, std::span<const Need> needs,
                                         bool used, Time now, Calls& calls);
  // Returns the next time at which the requests change, for example because a service stops waiting
  // for its demand. Returns kTimeMax if there is no such time.
  [[nodiscard]] Time next() const { return next_; }
  // Forgets what the master was told, so that the next request sends every demand, even if it has
  // not changed.
  void forget();

 private:
  struct SentDemand {
    RoleDemand demand;
    bool current = true;
  };

  struct Wait {
    std::uint32_t missing = 0;
    std::uint32_t scan_needs = 0;
    Time since;  // The time at which the service's current demand began.
  };
  struct OfferScan {
    Time until{INT64_MIN};
    // The pause before the role gets all offers again is counted from this time or from `until`,
    // whichever is later.
    Time pause_since;
    bool repeated = false;
    bool has_demand = false;
  };

  void note_waits(std::span<const Need> needs, Time now);
  // Returns true if the role should now get the offers of all agents instead of sending its demand.
  // `asks` is true if the role's demand has shapes that are waiting.
  [[nodiscard]] bool should_scan(const std::string& role, bool asks, bool reviews, Time now);
  // Returns true if `at` is still in the future. In that case it also makes sure that next() is no
  // later than `at`.
  bool awaits(Time at, Time now);
  // Sends the demands that have changed, and returns true if offers must be revived. `comparing`
  // lists the roles that need the offers of all agents.
  [[nodiscard]] bool send(std::map<std::string, RoleDemand> demands,
                          const std::set<std::string>& comparing, bool used, Calls& calls);

  // The latest demand that was sent for each role. Roles that never had a demand are absent.
  std::map<std::string, SentDemand> sent_;
  Time next_ = kTimeMax;
  std::map<std::string, Wait> waits_;       // Keyed by service name.
  std::map<std::string, OfferScan> scans_;  // Keyed by role.
  // The roles that had suspended their demand to get all offers in the latest call of
  // ask_with_preemption().
  std::set<std::string> scanning_;
  bool interrupted_ = false;
};

}  // namespace meseta::services
