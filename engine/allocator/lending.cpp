// Decides which roles currently lend their unused quota guarantee to other roles.
//
// Preemption takes lent resources back only for a client that has a demand. So a role lends nothing
// while it has a "keeper": a client that takes offers without a demand, or may do so when its
// framework reconnects.
#include <set>

#include "engine/allocator/state.hpp"

namespace meseta {

void Allocator::State::find_lenders() {
  if (!options.preemption) return;
  lenders.clear();
  quotas.for_each([&](const Text& role, const Quota& quota) {
    if (quota.lend) lenders.push_back(role);
  });
  known_clients.for_each([&](ClientSlot client) { refresh_lending_blocker(client); });
  refresh_lending();
}

[[gnu::noinline]] bool Allocator::State::refresh_lending_blocker(ClientSlot client) {
  const Client& record = clients[client];
  bool keeps = false;
  if (record.subscribed && !record.suppressed && !record.had_demand) {
    quotas.for_each_over(record.role,
                         [&](const Text&, const Quota& quota) { keeps = keeps || quota.lend; });
  }
  if (keeps == lending_blockers.test(client)) return false;
  keeps ? lending_blockers.set(client) : lending_blockers.clear(client);
  return true;
}

void Allocator::State::refresh_lending() {
  std::set<Text> kept;
  lending_blockers.for_each([&](ClientSlot client) {
    quotas.for_each_over(clients[client].role,
                         [&](const Text& role, const Quota&) { kept.insert(role); });
  });
  std::vector<Text> lending = lenders;
  std::erase_if(lending, [&](const Text& role) { return kept.contains(role); });
  const Quantities before = quotas.headroom();
  quotas.lend(lending);
  if (quotas.headroom() != before) candidates.all();
  if (!before.contains(quotas.headroom())) lending_stopped = true;
}

}  // namespace meseta
