// Demands is the table of all clients' demands, with the index that finds agents for them.
//
// The index is brought up to date before a search, and not with each change of an agent. Until the
// first search it costs nothing.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/client_demand.hpp"
#include "engine/allocator/free_index.hpp"

namespace meseta {

// A set of agents whose cost does not depend on the size of the cluster.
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
  // The free resources or the facts of the agent have changed.
  void touch(AgentSlot agent) {
    if (indexed) list(agent);
  }
  [[gnu::noinline]] void list(AgentSlot agent) {
    outdated.add(agent);
    changed.add(agent);
  }

  std::vector<std::unique_ptr<ClientDemand>> by_client;  // Null if it never had a demand.
  Bits clients;                                          // Those with a demand.
  Bits hungry;             // The active ones of these. They want more copies.
  Bits due;                // The hungry ones that may have a shape that is not stuck.
  std::uint64_t turn = 0;  // The number of copies that were granted.

  FreeIndex index;  // Of the idle agents.
  bool indexed = false;
  AgentList outdated;  // In the index.
  AgentList changed;   // Since stuck shapes were last tried.

  Bits ranked;  // The clients whose latest demand has a priority other than 0.
};

}  // namespace meseta
