// Demands holds the demands of all clients, and the index that finds agents for these demands.
//
// The index is updated just before a search, instead of after each change of an agent. So the index
// costs nothing until the first search.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/client_demand.hpp"
#include "engine/allocator/free_index.hpp"

namespace meseta {

// A set of agents. The time to iterate over the set or to clear it depends on the number of
// members, not on the size of the cluster.
class AgentList {
 public:
  void add(AgentSlot agent) {
    if (listed_.test(agent)) return;
    listed_.set(agent);
    agents_.push_back(agent);
  }
  void clear() {
    for (const AgentSlot agent : agents_) listed_.clear(agent);
    agents_.clear();
  }
  [[nodiscard]] const std::vector<AgentSlot>& all() const { return agents_; }

 private:
  std::vector<AgentSlot> agents_;
  Bits listed_;
};

struct Demands {
  [[nodiscard]] ClientDemand& of(ClientSlot client) {
    if (by_client.size() <= client) by_client.resize(client + 1);
    if (!by_client[client]) by_client[client] = std::make_unique<ClientDemand>();
    return *by_client[client];
  }
  void drop_client(ClientSlot client) {
    if (client < by_client.size()) by_client[client].reset();
    clients.clear(client);
    ranked.clear(client);
  }
  // Records that the agent's free resources or facts have changed.
  void touch(AgentSlot agent) {
    if (indexed) list(agent);
  }
  [[gnu::noinline]] void list(AgentSlot agent) {
    outdated.add(agent);
    changed.add(agent);
  }

  // The demand of each client, by client slot. Null for a client that never had a demand.
  std::vector<std::unique_ptr<ClientDemand>> by_client;
  Bits clients;  // The clients that have a demand.
  Bits hungry;   // The active clients that have a demand and want more copies.
  // The clients in `hungry` that may have a shape that is not marked as stuck. The next run serves
  // these clients.
  Bits due;
  // The total number of copies granted so far. It is used to rotate choices, such as the agent at
  // which spreading starts.
  std::uint64_t turn = 0;

  FreeIndex index;  // The index of the agents that have enough free resources for an offer.
  bool indexed = false;
  AgentList outdated;  // The agents whose entry in `index` must be updated before the next search.
  AgentList changed;   // The agents that have changed since the stuck shapes were last checked.

  Bits ranked;  // The clients whose latest demand has a shape with a priority other than 0.
};

}  // namespace meseta
