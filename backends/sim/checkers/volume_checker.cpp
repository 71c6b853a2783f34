#include "backends/sim/checkers/volume_checker.hpp"

#include "engine/base/probe.hpp"

namespace meseta {

std::set<VolumeChecker::Name> VolumeChecker::names_in(const Resources& resources) {
  std::set<Name> names;
  for (const Resource& volume : resources.persistent_volumes().list()) {
    names.emplace(SimVolumes::folder_of(volume), volume.disk->container_path);
  }
  return names;
}

const std::set<VolumeChecker::Name>& VolumeChecker::acknowledged(NodeId agent) {
  const SimVolumes::DiskId disk = volumes_.disk_of(agent);
  std::erase_if(acknowledged_[disk],
                [&](const Name& one) { return disk == 0 || destroy_sent_.contains(one); });
  return acknowledged_[disk];
}

bool VolumeChecker::has_data(NodeId agent, const Name& volume) const {
  const SimVolumes::Folders& folders = volumes_.folders(volumes_.disk_of(agent));
  const auto found = folders.find(volume.first);
  return found != folders.end() && found->second.container_path == volume.second;
}

void VolumeChecker::launched(const Run& run, Time now) {
  if (run.task.resources->simple()) return;
  const SimVolumes::DiskId disk = volumes_.disk_of(run.agent);
  for (const Resource& volume : run.task.resources->persistent_volumes().list()) {
    const Name name{SimVolumes::folder_of(volume), volume.disk->container_path};
    const std::string what = "volumes: task " + run.task.name.str() + " gets volume " + name.first;
    if (users_[{run.place, name.first}]++ > 0) {
      PROBE("volumes: two tasks have one volume");
      if (!volume.shared) violated(now, run.agent, what + ", which another task uses");
    }
    if (disk == 0) continue;
    if (!has_data(run.agent, name)) violated(now, run.agent, what + " without its data");
    volumes_.folders(disk)[name.first].written = true;
    acknowledged_[disk].insert(name);
  }
}

void VolumeChecker::gone(const Run& run, Time) {
  if (run.task.resources->simple()) return;
  for (const Name& name : names_in(*run.task.resources)) --users_[{run.place, name.first}];
}

void VolumeChecker::acknowledge(NodeId agent, const OperationStatus& status, Time now) {
  if (status.state != OperationState::Finished) return;
  acknowledged_[volumes_.disk_of(agent)].merge(names_in(status.converted));
  for (const Name& name : acknowledged(agent)) {
    if (!has_data(agent, name))
      violated(now, agent, "volumes: volume " + name.first + " has no data");
  }
}

void VolumeChecker::check_registration(NodeId agent, const RegisterAgent& message, Time now) {
  for (const OperationStatus& status : message.outcomes) acknowledge(agent, status, now);
  const std::set<Name> reported = names_in(message.total);
  for (const Name& name : reported) {
    if (volumes_.disk_of(agent) == 0 || has_data(agent, name)) continue;
    violated(now, agent,
             "volumes: the agent registers with volume " + name.first + ", whose data is gone");
  }
  for (const Name& name : acknowledged(agent)) {
    if (!message.agent.valid()) PROBE("volumes: an agent with volumes gets a new id");
    if (reported.contains(name)) continue;
    violated(now, agent, "volumes: the agent has lost volume " + name.first);
  }
}

void VolumeChecker::check_removal(NodeId agent, const Resources& removed, Time now) {
  for (const Name& name : names_in(removed)) {
    const std::string what = "volumes: the agent removes the data of volume " + name.first;
    if (users_[{volumes_.place_of(agent), name.first}] > 0)
      violated(now, agent, what + ", which a task uses");
    for (const Name& kept : acknowledged(agent)) {
      if (kept.first == name.first) violated(now, agent, what + ", which nobody has destroyed");
    }
  }
}

EventFilter VolumeChecker::watched() const {
  return EventFilter::sent<Accept, ApplyOperation, OperationUpdate, RegisterAgent>() |
         EventFilter::wanted(Want::Verb::Volumes);
}

void VolumeChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  for (const Want& want : wants) {
    const Body& body = want.body;
    if (want.verb == Want::Verb::Volumes)
      check_removal(what.target, body.as<ApplyOperation>().from, now);
    if (want.verb != Want::Verb::Send) continue;
    if (body.is<OperationUpdate>())
      acknowledge(what.target, body.as<OperationUpdate>().status, now);
    if (body.is<RegisterAgent>()) check_registration(what.target, body.as<RegisterAgent>(), now);
    if (body.is<ApplyOperation>() && names_in(body.as<ApplyOperation>().to).empty()) {
      for (const Name& name : names_in(body.as<ApplyOperation>().from)) {
        if (destroy_requested_.contains(name)) destroy_sent_.insert(name);
      }
    }
    if (!body.is<Accept>()) continue;
    for (const Operation& operation : body.as<Accept>().operations) {
      const auto* const destroy = std::get_if<Operation::Destroy>(&operation.content);
      if (destroy != nullptr) destroy_requested_.merge(names_in(destroy->volumes));
    }
  }
}

}  // namespace meseta
