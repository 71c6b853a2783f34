// This file has the code with which ServicesPolicy launches an instance. It is used for replicas,
// for the instances of jobs, and for instances with slots.
#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "services/abilities/needs.hpp"
#include "services/data/bindings.hpp"
#include "services/data/data_offers.hpp"
#include "services/data/host_paths.hpp"
#include "services/data/shared_data.hpp"
#include "services/history/journal_notes.hpp"
#include "services/job_runs.hpp"
#include "services/network/address_book.hpp"
#include "services/network/address_pool.hpp"
#include "services/network/port_check.hpp"
#include "services/offers/demand_shapes.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/policy.hpp"
#include "services/reconcile/image_pulls.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/reconcile/instance_slots.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

constexpr Duration kAddressCheckInterval = seconds(5);

// Returns true if the program runs as the user that its image names. For a version from a state of
// format 1, the user `root` means the image's user, and an empty user means the image's user only
// in Docker.
bool runs_as_image_user(const Version& version, bool docker) {
  const TaskSpec& task = version.task;
  if (task.image.empty()) return false;
  if (!version.image.keeps_earlier_user()) return task.user.empty();
  return task.user == "root" || (docker && task.user.empty());
}

std::vector<InstanceSlot> free_slots_of(const Service& service) {
  const Version* const version = launched_version(service);
  if (!service.terms.job) return std::vector(launchable(service), InstanceSlot{.version = version});
  std::vector<InstanceSlot> slots;
  for (const std::uint32_t index : launchable_indexes(service))
    slots.push_back({.index = index, .version = version});
  return slots;
}

}  // namespace

// A new instance waits for an unknown instance, because the unknown instance may use a volume that
// this state has no record of. With a new volume, the service would start without its data.
bool ServicesPolicy::awaits_stray(Service& service) const {
  for (const auto& [task, stray] : state_.strays) {
    if (service_of(task) != service.name) continue;
    note_wait(service,
              {.kind = ConditionKind::UnknownInstance,
               .what = "the unknown instance " + task.str() +
                       (service.has_data() ? " may be using its volume" : " must end first"),
               .subject = task.str()});
    return true;
  }
  return false;
}

bool ServicesPolicy::awaits_prerequisites(Service& service, const TaskSpec& task, Time now) {
  const std::size_t launches_max =
      std::size_t{service.terms.instances} + service.canaries() + service.terms.update.at_once;
  if (task.private_network &&
      !(address_pool(now).assign_addresses(service) && address_pool(now).has_free(launches_max))) {
    note_wait(service,
              {ConditionKind::NoAddresses, "the private network has too few free addresses"});
    service.due = std::min(service.due, now + kAddressCheckInterval);
    return true;
  }
  if (awaits_data(service, task, now) || awaits_paths(service, task, now)) return true;
  const std::string other = addresses_->first_unresolved(task);
  if (other.empty()) return false;
  const Service* const used = state_.find(other);
  const bool is_up = used != nullptr && !used->removed;
  note_wait(service, {.kind = ConditionKind::Peer,
                      .what = "uses " + other +
                              (is_up ? ", which has no healthy instance" : ", which is not up"),
                      .subject = other});
  return true;
}

OfferRequests::Need ServicesPolicy::fill_free_slots(Service& service, Time now) {
  if (now < service.backoff.until() || awaits_starts(service)) return {&service, 0};
  std::vector<InstanceSlot> slots = free_slots_of(service);
  if (slots.empty() || awaits_prerequisites(service, launched_version(service)->task, now) ||
      ((service.terms.job || service.stops_first()) && awaits_stray(service))) {
    clear_unfit_reasons(service);
    return {&service, 0};
  }
  if (!service.asked) service.compares_from = now + OfferRequests::kPatience;
  // After a failed launch, ask for the offers of all agents. Only they show whether an untried
  // agent is left.
  if (!service.suspects.failures.empty() && !host_->master_preempts()) service.compares_from = {};
  const Version& version = *launched_version(service);
  const std::size_t wanted = slots.size();
  place_slots(service, slots, now);
  if (slots.size() < wanted && now < service.compares_from)
    service.compares_from = now + OfferRequests::kPatience;
  OfferRequests::Need need{&service, static_cast<std::uint32_t>(slots.size())};
  need.avoided = offers_.avoided_agent_count(service);
  if (need.missing == 0 || !host_->master_preempts()) return need;
  TaskSpec task = paths_->confined(service, version.task);
  if (!task.container.data_owner.empty()) {
    const DataVolume& volume = *shared_volume(state_, task.container.data_owner);
    task.constraints.push_back({"hostname", Constraint::Kind::Equals, false, volume.hostname});
  }
  demand_shapes_->add_unbound(need, task, need.missing, now);
  return need;
}

void ServicesPolicy::place_slots(Service& service, std::vector<InstanceSlot>& slots, Time now) {
  CHECK(!slots.empty() && slots.back().version != nullptr);
  const Version& version = *slots.back().version;
  const auto count = static_cast<std::uint32_t>(paths_->starts_alone(service) ? 1 : slots.size());
  const auto placed = offers_.place(service, version.task, count, state_.launches, now);
  CHECK(placed.size() <= count);
  for (std::size_t i = 0; i < placed.size(); ++i)
    launch(service, version, placed[i], slots[i].index, now);
  slots.erase(slots.begin(), slots.begin() + std::ssize(placed));
}

Instance ServicesPolicy::new_instance(Service& service, const Version& version, const Offer& offer,
                                      Time now) {
  const AgentInfo& agent = *offer.info;
  const TaskSpec& task = version.task;
  static const Abilities kUnknown;
  const ClusterAbilities* const cluster = host_->abilities();
  const Abilities* const reported = cluster == nullptr ? nullptr : cluster->find(offer.agent);
  const Abilities& abilities = reported == nullptr ? kUnknown : *reported;
  // If an agent does not report an ability, use what an earlier failed launch on that agent has
  // shown.
  const auto lacks = [&](Ability ability, const std::set<AgentId>& learned) {
    return abilities.lacks.contains(ability) ||
           (!abilities.has.contains(ability) && learned.contains(offer.agent));
  };
  const bool docker = task.containerizer == TaskSpec::Containerizer::Docker ||
                      (runs_in_docker(task, abilities) && !lacks(Ability::Docker, without_docker_));
  Instance instance{.task = task_name(service.name, ++state_.launches),
                    .version = version.number,
                    .agent = offer.agent,
                    .hostname = agent.hostname.str(),
                    .address = (agent.ip.empty() ? agent.hostname : agent.ip).str(),
                    .docker = docker,
                    .checked = task.health.kind != CheckKind::None,
                    .confirmed = true,
                    .unchanged = now};
  if (task.health.follows_image()) instance.checked = abilities.has.contains(Ability::ImageChecks);
  instance.may_finish =
      service.terms.may_finish && (!docker || abilities.has.contains(Ability::OwnExits));
  choose_pull(service, version, instance);
  instance.image_user =
      runs_as_image_user(version, docker) && !lacks(Ability::OtherUsers, without_root_);
  return instance;
}

void ServicesPolicy::launch(Service& service, const Version& version,
                            const OfferPool::Placed& placed, std::uint32_t index, Time now) {
  CHECK(!state_.held && !service.adopted);
  const TaskSpec& task = version.task;
  Instance& instance =
      service.instances.emplace_back(new_instance(service, version, offers_.offer(placed), now));
  instance.place = placed.place;
  instance.ports = placed.share.ports;
  if (task.private_network) {
    instance.ports = task.private_ports;
    instance.private_address = address_pool(now).take();
    instance.address = ip_text(instance.private_address);
  }
  instance.index = index;
  if (!task.container.data_folders.empty()) {
    instance.folders_volume = task.data.empty()
                                  ? use_shared_volume(state_, task.container.data_owner).id
                                  : volume_of(service, index)->id;
  }
  for (const auto& one : task.container.other_data)
    instance.other_volumes.push_back(use_shared_volume(state_, one.owner).id);
  paths_->note_launch(service, instance, now);
  instance.port_closed = checks_port_beside_health(version, instance, owner_.in_cluster);
  addresses_->assign_peers(task, instance);
  note_launch(service, instance);
  std::optional<TaskSpec> checked;
  if (task.health.follows_image() && instance.checked) {
    checked = task;
    checked->health.kind = CheckKind::Command;
  } else if (!service.terms.job) {
    checked = with_port_check(version, instance, owner_.in_cluster);
  }
  if (checked) instance.checked = true;
  const TaskSpec& whole = checked ? *checked : task;
  Operation operation = launch_of(whole, instance, placed.share.resources,
                                  host_->payloads({service, whole, instance, addresses_->all()}));
  if (const auto* const group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
    for (const Ref<TaskInfo>& member : group->tasks) instance.members.push_back(member->name);
  }
  offers_.add_operation(placed.offer, std::move(operation));
  if (service.has_bindings()) bind(service, instance);
  // The service must be looked at again, so that the new instance's health timeout starts to be
  // watched.
  service.due = now;
}

}  // namespace meseta::services
