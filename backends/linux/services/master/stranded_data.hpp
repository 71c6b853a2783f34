// Stranded data are the data of a service on an agent that was removed from the cluster, for
// example by `meseta machine remove`. Their files are still on that machine, but the agent never
// returns under its id, so the service would wait for ever unless an operator acts.
//
// The scheduler cannot distinguish a removed agent from one that is only disconnected, but the
// master's registry can.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/services/master/namespace_view.hpp"

namespace meseta {

class Master;

// Returns the locations of the service's current volumes and host folders. Old copies are left out.
[[nodiscard]] std::vector<DataPlace> places_of(const services::Service& service);

// Returns two sentences that say how an operator gets stranded data back.
[[nodiscard]] std::string data_recovery_advice(bool has_accounts);

// StrandedData finds the stranded data of namespaces, for one response of the leader. It reads the
// registry at most once, and only if a service with data has fewer healthy instances than it
// should, or has data that no instance uses.
class StrandedData {
 public:
  StrandedData(const Master& master, bool has_accounts)
      : master_(master), has_accounts_(has_accounts) {}

  // Returns one message for each volume or host folder of the namespace that is stranded.
  [[nodiscard]] std::vector<std::string> problems_of(const NamespaceView& view);

 private:
  [[nodiscard]] bool is_stranded(const DataPlace& place);

  const Master& master_;
  bool has_accounts_;
  // The agents in the registry, keyed by hostname. The map is filled on first use.
  std::multimap<std::string_view, AgentId> agents_;
};

}  // namespace meseta
