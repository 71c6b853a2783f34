#include "engine/master/lots.hpp"

#include <map>
#include <memory>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/master/preemption/occupancy.hpp"

namespace meseta::master {

namespace {

Slot enter_lot(State& m, Lot lot) {
  Allotments::OnAgent& on = allotments_on(m, lot.record.agent);
  return on.lots.emplace_back(m.allotments->lots.make(std::move(lot)));
}

Lot part_of_lot(Lot lot, std::uint32_t from, std::uint32_t tasks) {
  lot.record.info = lot.one;
  lot.first += from;
  lot.tasks = tasks;
  if (tasks == 1) return lot;
  Resources all;
  for (std::uint32_t i = 0; i < tasks; ++i) all.add(*lot.one->resources);
  TaskInfo joined = *lot.one;
  joined.resources = make_ref(std::move(all));
  lot.record.info = make_ref(std::move(joined));
  return lot;
}

// It keeps its `first` tasks, and each further lot gets `each` of the rest.
void divide_lot(State& m, Slot lot, std::uint32_t first, std::uint32_t each) {
  const Lot all = std::move(m.allotments->lots[lot]);
  m.allotments->lots[lot] = part_of_lot(all, 0, first);
  std::vector<Slot> occupants{lot | kLotBit};
  for (std::uint32_t from = first; from < all.tasks; from += each) {
    occupants.push_back(enter_lot(m, part_of_lot(all, from, each)) | kLotBit);
  }
  if (m.preemption) divide_occupant(m, occupants);
}

}  // namespace

Allotments::OnAgent& allotments_on(State& m, Slot agent) {
  if (!m.allotments) m.allotments = std::make_shared<Allotments>();
  if (agent >= m.allotments->agents.size()) m.allotments->agents.resize(agent + std::size_t{1});
  return m.allotments->agents[agent];
}

void add_lot(State& m, Lot lot, Time now) {
  if (m.preemption && lot.one->away && lot.tasks > 1) {  // The limit counts single tasks.
    for (std::uint32_t i = 0; i < lot.tasks; ++i) add_lot(m, part_of_lot(lot, i, 1), now);
    return;
  }
  const Slot slot = enter_lot(m, std::move(lot));
  if (!m.preemption) return;
  add_occupant(m, slot | kLotBit, now);
  note_running(m, slot | kLotBit);
}

void end_lot(State& m, Slot lot, TaskState state, Time now) {
  TaskRecord& record = m.allotments->lots[lot].record;
  record.state = state;
  if (m.preemption) remove_occupant(m, lot | kLotBit);
  const FrameworkRecord& owner = m.frameworks[record.framework];
  m.allocator->release(owner.id, owner.roles[record.role], m.agents[record.agent].id,
                       *record.info->resources, now);
  m.allotments->lots.release(lot);
}

void cut_lot(State& m, Slot lot, std::uint32_t tasks) {
  divide_lot(m, lot, tasks, m.allotments->lots[lot].tasks - tasks);
}

void single_out(State& m, Slot agent) {
  if (!m.allotments) return;
  for (const Slot lot : std::vector(allotments_on(m, agent).lots)) {
    if (m.allotments->lots[lot].tasks > 1) divide_lot(m, lot, 1, 1);
  }
}

std::vector<Slot> lots_of(const State& m, Slot framework) {
  std::vector<Slot> own;
  if (!m.allotments) return own;
  for (const Allotments::OnAgent& on : m.allotments->agents) {
    for (const Slot lot : on.lots) {
      if (m.allotments->lots[lot].record.framework == framework) own.push_back(lot);
    }
  }
  return own;
}

void note_victim(State& m, Slot lot, Ref<PreemptionCause> cause) {
  const Lot& victim = m.allotments->lots[lot];
  CHECK(victim.tasks == 1);
  m.allotments->untold.push_back(
      {victim.record.framework, {victim.job, victim.first, std::move(cause)}});
}

void tell_of_victims(State& m, const Turn& turn) {
  if (!m.allotments) return;
  std::map<Slot, AllotmentPreempted> messages;
  for (Allotments::Untold& one : std::exchange(m.allotments->untold, {})) {
    messages[one.framework].victims.push_back(std::move(one.victim));
  }
  for (auto& [framework, message] : messages) {
    const FrameworkRecord& owner = m.frameworks[framework];
    if (owner.state == FrameworkState::Connected) turn.out.send(owner.session, std::move(message));
  }
}

}  // namespace meseta::master
