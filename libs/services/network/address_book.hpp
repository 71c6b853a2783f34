// AddressBook is how instances get the addresses of other services, and new ones when those change.
//
//     web.3 drains --> the book changes --> proxy is refilled or replaced --> web.3 is killed
//
// `uses` gives an instance one address, which is stale only when that one is gone and there is
// another. A template has all of them. An instance with data keeps its address while it is away.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/host.hpp"

namespace meseta::services {

// The healthy instances. If there is none, those that were healthy until their checks failed or
// their agents became unreachable: it may be the check that is wrong, or the master that is cut
// off.
[[nodiscard]] std::vector<Address> listed_addresses(const Service& service);

// Gives instances and volumes the address that their agent has now. Returns whether any has moved.
[[nodiscard]] bool follow_agents(Service& service, const std::map<AgentId, Text>& ips);

class AddressBook {
 public:
  static constexpr Duration kRefillPatience = seconds(30);  // Then the instance is replaced.

  // After each change of what is wanted.
  void rebuild(const State& state);
  // Takes the present addresses of the service. If they are new, returns the services that use
  // them.
  [[nodiscard]] std::set<std::string> update(const Service& service);
  [[nodiscard]] const Addresses& all() const { return addresses_; }

  // The first service of `uses` that has no address, or an empty text.
  [[nodiscard]] std::string lacking(const TaskSpec& task) const;
  // Before its launch. No address may be lacking.
  void equip(const TaskSpec& task, Instance& instance) const;
  // Refills the templates that have old addresses. Adds instances that need a restart to `stale`.
  // Returns when it must be called again.
  [[nodiscard]] Time follow(Service& service, Host& host, Time now, std::set<Text>& stale) const;

  struct Laggard {
    std::string service;  // Empty: there is none.
    Time until = kTimeMax;
  };
  // A service that may still send clients to old addresses of this one, and how long that counts.
  [[nodiscard]] Laggard laggard(const State& state, const Service& service, Time now) const;

 private:
  [[nodiscard]] const std::vector<Address>& of(const std::string& service) const;
  [[nodiscard]] std::uint64_t digest(const TaskSpec& task, bool with_signal) const;
  [[nodiscard]] bool needs_restart(const TaskSpec& task, const Instance& instance) const;
  [[nodiscard]] Time refill(const InstanceFacts& facts, Instance& instance, Host& host,
                            Time now) const;

  Addresses addresses_;  // Only of services that are used.
  std::map<std::string, std::uint64_t> digests_;
  std::map<std::string, bool> has_canary_;
  std::map<std::string, std::string> fixed_;  // What `uses` gives in the private network, or empty.
  std::map<std::string, std::set<std::string>> users_;
};

}  // namespace meseta::services
