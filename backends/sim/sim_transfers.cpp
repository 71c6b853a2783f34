#include "backends/sim/sim_transfers.hpp"

#include <algorithm>

#include "backends/sim/world.hpp"
#include "engine/agent/agent.hpp"
#include "model/components/simulated_services.hpp"
#include "model/components/simulated_team.hpp"
#include "services/offer_share.hpp"

namespace meseta {
namespace {

constexpr Site kOrderIsLost{"transfers.lost"};
constexpr Site kOrderIsLate{"transfers.late"};
constexpr Site kOrderDuration{"transfers.delay"};
constexpr Site kCopyDuration{"transfers.takes"};

using Guarded = services::VolumeGuard::Phase;
using CopyWork = services::DataAnswer::Work;

// Returns the mark of the service volume that the task uses, or an empty string if it uses none.
std::string mark_of_task(const TaskInfo& task) {
  const Resources& resources = task.executor ? task.executor->resources : *task.resources;
  if (resources.simple()) return "";
  for (const Resource& one : resources.persistent_volumes().list())
    return std::string(services::volume_mark(one));
  return "";
}

// Returns the part of a volume's mark that names the service and the instance index, such as
// `shop.db.0`. All copies of the volume give the same result.
std::string slot_of_mark(const std::string& mark) {
  const std::string id = mark.substr(0, mark.find('/'));
  return id.substr(0, id.find('-', id.rfind('.')));
}

}  // namespace

SimTransfers::SimTransfers(World& world, const ProcessControl& processes, SimVolumes& volumes,
                           Agenda& agenda, const Choices& choices, const Troubles& troubles)
    : world_(world),
      processes_(processes),
      disks_(volumes),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      choices_(choices),
      troubles_(troubles) {
  SimulatedServices::of(world.cast()).on_order(std::bind_front(&SimTransfers::send, this));
}

NodeId SimTransfers::node_of(std::uint32_t agent) const {
  return processes_.seat(Boot::Role::Agent, agent).node;
}

// Draws the latency of an order or an answer. One message in twenty takes up to a minute, so that
// it can arrive during a later transfer.
Duration SimTransfers::delay() {
  const bool is_late = choices_.below(20, kOrderIsLate, 0, ++last_number_) == 0;
  return choices_.between(milliseconds(1), is_late ? seconds(60) : milliseconds(20), kOrderDuration,
                          0, last_number_);
}

SimTransfers::Volume& SimTransfers::volume_at(NodeId agent, const std::string& mark) {
  const auto [found, is_new] = volumes_.try_emplace({disks_.disk_of(agent), mark});
  if (is_new) found->second = {.guard = services::VolumeGuard::of_new(mark), .origin = mark};
  return found->second;
}

bool SimTransfers::has_volume(NodeId agent, const std::string& mark) const {
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Agent); ++i) {
    if (node_of(i) != agent || world_.agent(i) == nullptr) continue;
    for (const Resource& one : world_.agent(i)->total().persistent_volumes().list()) {
      if (services::volume_mark(one) == mark)
        return disks_.folders(disks_.disk_of(agent)).contains(SimVolumes::folder_of(one));
    }
  }
  return false;
}

void SimTransfers::send(AgentId agent, const services::DataOrder& order) {
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Agent); ++i) {
    const Agent* const process = world_.agent(i);
    if (process == nullptr || process->id() != agent || !process->registered()) continue;
    const Time at = world_.now() + delay();
    if (choices_.below(20, kOrderIsLost, 0, last_number_) == 0) continue;
    pending_[last_number_] = {node_of(i), order};
    agenda_.add(doer_, at, last_number_);
  }
}

void SimTransfers::due(std::uint64_t what, std::uint32_t, Time now) {
  const Pending pending = pending_.extract(what).mapped();
  if (!world_.loop().alive(pending.agent)) return;
  if (pending.ends_work) return finish(pending.agent, pending.order, what);
  const Place place = disks_.place_of(pending.agent);
  if (!troubles_.at(place, Trouble::Pause) && !troubles_.at(place, Trouble::HungDisk))
    serve(pending.agent, pending.order, now);
}

void SimTransfers::serve(NodeId agent, const services::DataOrder& order, Time now) {
  using enum services::DataOrder::Kind;
  services::DataAnswer answer{.ticket = order.ticket,
                              .mark = order.mark,
                              .found = has_volume(agent, order.mark),
                              .failure = "the agent does not have the volume"};
  if (answer.found) {
    Volume& volume = volume_at(agent, order.mark);
    const services::VolumeGuard before = volume.guard;
    volume.guard.apply_order(order);
    if (volume.filler != agent || volume.guard != before || order.kind == Release)
      volume.work = CopyWork::None;
    if (order.kind == Fetch && volume.guard.may_be_filled(order.seal) &&
        volume.work == CopyWork::None) {
      volume.work = CopyWork::Running;
      volume.filler = agent;
      volume.write = 0;
      pending_[volume.filling = ++last_number_] = {agent, order, true};
      agenda_.add(
          doer_,
          now + choices_.between(milliseconds(100), seconds(20), kCopyDuration, 0, last_number_),
          last_number_);
    }
    answer.guard = volume.guard;
    answer.in_use = volume.tasks > 0;
    answer.failure =
        volume.work == CopyWork::Failed ? "No space left on device" : "the source stopped sending";
    if (order.kind == Fetch) answer.work = volume.work;
    if (order.kind == Fetch && volume.work == CopyWork::Broken) volume.work = CopyWork::None;
    if (volume.guard.phase == Guarded::Sealed && !answer.in_use) answer.secret = order.mark;
    answer.address = std::to_string(agent.value);
  }
  const NodeId scheduler =
      processes_.seat(Boot::Role::Scheduler, *world_.cast().services_index()).node;
  const Time at = now + delay();
  if (!scheduler.valid() || choices_.below(20, kOrderIsLost, 0, last_number_) == 0) return;
  world_.loop().post(scheduler,
                     MessageToFramework{.executor = Text(SimulatedServices::kDataAnswer),
                                        .data = Text(services::data_bytes(answer))},
                     at);
  world_.loop().post(scheduler, Alarm{static_cast<std::uint32_t>(Driver::AlarmKind::Policy), 0},
                     at);
}

void SimTransfers::finish(NodeId agent, const services::DataOrder& order, std::uint64_t number) {
  Volume& copy = volume_at(agent, order.mark);
  if (copy.work != CopyWork::Running || copy.filling != number) return;
  const NodeId sender{static_cast<std::uint32_t>(std::stoul(order.source))};
  copy.work =
      troubles_.at(disks_.place_of(agent), Trouble::FullDisk) ? CopyWork::Failed : CopyWork::Broken;
  if (copy.work == CopyWork::Failed || !world_.loop().alive(sender)) return;
  const Volume& source = volume_at(sender, order.key);
  if (source.guard.phase != Guarded::Sealed || source.guard.seal != order.seal) return;
  copy.origin = source.origin;
  copy.write = source.write;
  copy.work = CopyWork::Done;
  copy.guard.phase = Guarded::Complete;
  data_[copy.origin].marks.insert(order.mark);
}

bool SimTransfers::refuses(NodeId agent, const TaskInfo& task) {
  const std::string mark = mark_of_task(task);
  return !mark.empty() && !volume_at(agent, mark).guard.wait_reason().empty();
}

void SimTransfers::launched(const Run& run, Time now) {
  const std::string mark = mark_of_task(run.task);
  if (mark.empty() || !run.starts || disks_.disk_of(run.agent) == 0) return;
  Volume& volume = volume_at(run.agent, mark);
  Data& data = data_[volume.origin];
  const std::string what = "copies: " + run.task.name.str() + " starts on " + mark;
  const bool is_unfilled = volume.origin.find(services::kCopyMark) != std::string::npos;
  if (volume.write != data.write || is_unfilled)
    violated(now, run.agent, what + ", which is incomplete or older");
  if (data.tasks > 0 && data.used != mark)
    violated(now, run.agent, what + ", while a task uses " + data.used);
  const std::string before = std::exchange(origins_[slot_of_mark(mark)], volume.origin);
  const SimulatedTeam& team = *SimulatedTeam::of(world_.cast());
  const auto is_given_up = [&](const std::string& one) {
    return team.has_deleted(one) || team.has_lost(one);
  };
  if (!before.empty() && before != volume.origin &&
      std::ranges::none_of(data_[before].marks, is_given_up))
    violated(now, run.agent, what + ", but its data is that of " + before);
  volume.write = ++data.write;
  data.used = mark;
  data.marks.insert(mark);
  ++data.tasks;
  ++volume.tasks;
  users_[{run.place, run.task.name}] = {disks_.disk_of(run.agent), mark};
}

void SimTransfers::gone(const Run& run, Time) {
  const auto user = users_.extract({run.place, run.task.name});
  if (!user) return;
  Volume& volume = volumes_.at(user.mapped());
  --volume.tasks;
  --data_[volume.origin].tasks;
}

}  // namespace meseta
