// AddressBook gives instances the addresses of other services, and updates the instances when these
// addresses change.
//
//     web.3 drains --> the book changes --> proxy is refilled or replaced --> web.3 is killed
//
// The key `uses` gives an instance one address of a service. That address counts as outdated only
// when it is gone and the service has another address. A template gets all addresses of a service.
// An instance with data keeps its address while it is not running.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/host.hpp"

namespace meseta::services {

// Returns the addresses of the service's healthy instances. If no instance is healthy, it returns
// the instances that were healthy until their checks failed or their agents became unreachable.
// These may still work, because the check may be wrong or the master may be cut off.
[[nodiscard]] std::vector<Address> listed_addresses(const Service& service);

// Updates the addresses of the service's instances and volumes to the current IP addresses of their
// agents. Returns true if any address has changed.
[[nodiscard]] bool update_agent_ips(Service& service, const std::map<AgentId, Text>& ips);

class AddressBook {
 public:
  // How long an instance's templates may stay outdated while refills are attempted. After that, the
  // instance is replaced.
  static constexpr Duration kRefillTimeout = seconds(30);

  // Rebuilds the book from the state. Call it after each change of the desired state.
  void rebuild(const State& state);
  // Updates the book with the current addresses of the service. If they have changed, returns the
  // names of the services that use them.
  [[nodiscard]] std::set<std::string> update(const Service& service);
  [[nodiscard]] const Addresses& all() const { return addresses_; }

  // Returns the first service in the task's `uses` that has no address, or an empty string if all
  // have one.
  [[nodiscard]] std::string first_unresolved(const TaskSpec& task) const;
  // Gives an instance its addresses of other services before it is launched. first_unresolved()
  // must be empty for the task.
  void assign_peers(const TaskSpec& task, Instance& instance) const;
  // Refills the templates of the service's instances that contain outdated addresses, and adds the
  // instances that need a restart instead to `stale`. Returns the time at which the function must
  // be called again.
  [[nodiscard]] Time refresh_instances(Service& service, Host& host, Time now,
                                       std::set<Text>& stale) const;

  struct StaleUser {
    // The name of the service that still has old addresses, or empty if there is no such service.
    std::string service;
    Time until = kTimeMax;
  };
  // Returns another service that may still send clients to old addresses of `service`, and the time
  // until which to wait for it.
  [[nodiscard]] StaleUser find_stale_user(const State& state, const Service& service,
                                          Time now) const;

 private:
  [[nodiscard]] const std::vector<Address>& addresses_of(const std::string& service) const;
  [[nodiscard]] std::uint64_t digest(const TaskSpec& task, bool with_signal) const;
  [[nodiscard]] bool needs_restart(const TaskSpec& task, const Instance& instance) const;
  [[nodiscard]] Time refill(const InstanceFacts& facts, Instance& instance, Host& host,
                            Time now) const;

  // The addresses of the services that some service names in `uses` or in a template.
  Addresses addresses_;
  std::map<std::string, std::uint64_t> digests_;
  std::map<std::string, bool> has_canary_;
  // For each service, the fixed address in the private network that `uses` gives out, or an empty
  // string if it has none.
  std::map<std::string, std::string> fixed_;
  std::map<std::string, std::set<std::string>> users_;
};

}  // namespace meseta::services
