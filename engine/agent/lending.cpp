#include "engine/agent/lending.hpp"

#include <utility>

namespace meseta::agent {

void lend(State& a, const Resources& wanted, const Turn& turn) {
  a.to_lend = wanted.revocable();
  take_back_unused(a, turn);
}

void take_back_unused(State& a, const Turn& turn) {
  if (!a.inventory.lend(a.to_lend)) return;
  a.lent_unsent = true;
  if (a.standing == Standing::Registered) send_lent(a, turn);
}

void lend_again(State& a, const TaskInfo& task) {
  Resources borrowed = task.resources->revocable();
  if (task.executor) borrowed += task.executor->resources.revocable();
  static_cast<void>(a.inventory.lend({}));
  static_cast<void>(a.inventory.lend(a.inventory.total().revocable() + borrowed));
}

void send_lent(State& a, const Turn& turn) {
  if (!std::exchange(a.lent_unsent, false)) return;
  turn.out.send(a.link.session(), AgentTotal{a.inventory.total()});
}

}  // namespace meseta::agent
