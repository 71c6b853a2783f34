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
// What no shape can say gets a look: the role has all offers for kLook, and then its demand again.
// The master finds the room of victims again that have not ended by then.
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
  static constexpr Duration kLook = milliseconds(2'500);  // For offers to come and be compared.
  static constexpr Duration kLookPauseMin = seconds(5);
  static constexpr Duration kLookPauseMax = seconds(30);  // If the role asks for room meanwhile.

  struct Room {
    std::string role;
    CountedShape copies;
    Ref<DemandShape> preferred = {};  // Takes the place of the shape at first.
    Duration preferred_for = {};
  };

  struct Need {
    const Service* service;
    std::uint32_t missing;
    std::vector<std::string> whole;  // Roles in which it needs all offers, instead of copies.
    // For a master that preempts, instead of `whole`:
    std::vector<Room> rooms = {};
    std::uint32_t unseen = 0;  // How many things only all offers show. More of them get a look.
    bool reviews = false;      // It gets further looks.
    std::size_t avoided = 0;   // Agents that it uses last. It asks for so many more copies.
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

  struct Wait {
    std::uint32_t missing = 0;
    std::uint32_t unseen = 0;
    Time since;  // Of its present demand.
  };
  struct Look {
    Time until{INT64_MIN};
    Time calm_since;  // The pause before a further look counts from then, or from `until`.
    bool repeated = false;
    bool asks = false;
  };

  void note_waits(std::span<const Need> needs, Time now);
  // Whether the role has a look now. `asks`: its demand has shapes that wait.
  [[nodiscard]] bool looks(const std::string& role, bool asks, bool reviews, Time now);
  // Whether that time is still to come. Then next() is no later.
  bool awaits(Time at, Time now);
  // `comparing`: the roles that need all offers.
  [[nodiscard]] bool send(std::map<std::string, RoleDemand> demands,
                          const std::set<std::string>& comparing, bool used, Calls& calls);

  std::map<std::string, Asked> asked_;  // By role. Those that never had a demand are absent.
  Time next_ = kTimeMax;
  std::map<std::string, Wait> waits_;  // By service.
  std::map<std::string, Look> looks_;  // By role.
  std::set<std::string> looking_;      // The roles that had a look at the latest call.
  bool interrupted_ = false;
};

}  // namespace meseta::services
