#include "engine/agent/volumes.hpp"

#include <algorithm>
#include <utility>

#include "engine/agent/operations.hpp"
#include "engine/base/probe.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/volume_identity.hpp"

namespace meseta::agent {

namespace {

void finish_removal(State& a, OperationStatus status, const OperationStatus& answer,
                    const Turn& turn) {
  const Resources volumes = std::exchange(status.converted, {});
  status.state = answer.state;
  if (answer.state == OperationState::Finished) {
    volumes.for_each([&](const Resource& volume) { status.converted.add(without_volume(volume)); });
  } else {
    PROBE("volumes: the data of a volume cannot be removed");
    status.message = Text("The volume is destroyed, but data may be left: " + answer.message.str());
  }
  if (status.agent == a.id) a.outcomes.add(std::move(status));
  persist_resources(a, turn);
}

}  // namespace

bool volumes_in_use(const State& a, const Resources& volumes) {
  for (const Slot slot : a.tasks.ordered()) {
    const HostedTask& task = a.tasks[slot];
    // A recovered task that does not fit the agent's resources is killed without being allocated,
    // but it uses its volumes until it ends.
    if (!task.holds && !(task.killed && task.phase == Phase::Launched)) continue;
    if (share_a_volume(volumes, *task.info->resources)) return true;
    if (task.info->executor && share_a_volume(volumes, task.info->executor->resources)) return true;
  }
  const std::vector<RegisterAgent::Hosted> executors = a.executors.list();
  return std::any_of(executors.begin(), executors.end(), [&](const RegisterAgent::Hosted& one) {
    return share_a_volume(volumes, one.executor->resources);
  });
}

VolumeWork::Request begin_creation(State& a, const Resources& volumes, const Turn& turn) {
  const VolumeWork::Request request = ++a.volumes->requests;
  a.volumes->creations.push_back({volumes, request});
  turn.out.change_volumes({.uuid = {0, request}, .to = volumes});
  return request;
}

void begin_removals(State& a, const Turn& turn) {
  for (VolumeWork::Removal& removal : a.volumes->removals) {
    if (!removal.durable || removal.request != 0) continue;
    if (volumes_in_use(a, removal.status.converted)) continue;
    removal.request = ++a.volumes->requests;
    turn.out.change_volumes({.uuid = {0, removal.request}, .from = removal.status.converted});
  }
}

void on_volumes_changed(State& a, const OperationStatus& answer, const Turn& turn) {
  VolumeWork& work = *a.volumes;
  const auto is_answered = [&](const auto& one) { return one.request == answer.uuid.low; };
  const auto removal = std::find_if(work.removals.begin(), work.removals.end(), is_answered);
  if (removal != work.removals.end()) {
    OperationStatus status = std::move(removal->status);
    work.removals.erase(removal);
    return finish_removal(a, std::move(status), answer, turn);
  }
  std::erase_if(work.creations, is_answered);
  const auto create = std::find_if(work.deferred.begin(), work.deferred.end(), is_answered);
  if (create == work.deferred.end()) {
    PROBE("volumes: a session ends while a volume is made");
    return;
  }
  const Event event = std::move(create->event);
  work.deferred.erase(create);
  if (answer.state == OperationState::Finished) {
    return on_apply_operation(a, event.as<ApplyOperation>(), turn);
  }
  PROBE("volumes: a volume cannot be made");
  fail_operation(a, event.as<ApplyOperation>(), answer.message, turn);
}

void on_volumes_stored(State& a) {
  a.volumes->unstored = {};
  for (VolumeWork::Removal& removal : a.volumes->removals) removal.durable = true;
}

}  // namespace meseta::agent
