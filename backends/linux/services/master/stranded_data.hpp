// Stranded data are the data of a service on an agent that was removed from the cluster, for
// example by `meseta machine remove`. Their files are still on that machine, but the agent never
// returns under its id, so the service would wait for ever unless an operator acts.
//
// The scheduler cannot tell such an agent from one that is only away. The master's registry can.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/services/master/namespace_view.hpp"

namespace meseta {

class Master;

// Returns the places of the current volumes and host folders. Old copies are left out.
[[nodiscard]] std::vector<DataPlace> places_of(const services::Service& service);

// Returns two sentences that say how an operator gets stranded data back.
[[nodiscard]] std::string way_back_to_data(bool has_accounts);

// StrandedData finds the stranded data of namespaces for one answer of a leading master. It reads
// the registry at most once, and only if a service that has data is not running as wanted.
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
  // The agents of the registry by hostname. Empty until it is needed.
  std::multimap<std::string_view, AgentId> agents_;
};

}  // namespace meseta
