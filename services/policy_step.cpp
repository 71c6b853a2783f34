// One step of the policy: each service advances, and the offers are answered.
#include <algorithm>
#include <utility>

#include "services/image_pulls.hpp"
#include "services/job_runs.hpp"
#include "services/policy.hpp"

namespace meseta::services {

namespace {

constexpr Duration kKillRepeat = seconds(30);  // A master does not repeat a kill that is lost.
constexpr Duration kFirstCheck = milliseconds(500);

Ref<Supervision> supervision_of(const TaskSpec& task) {
  Supervision terms{.completion_max = task.run_time_max};
  if (const Health& health = task.health; health.kind != CheckKind::None) {
    terms.health = {.kind = health.kind,
                    .delay = std::min(kFirstCheck, health.interval),
                    .interval = health.interval,
                    .timeout = health.timeout};
    terms.health_grace = health.grace;
    terms.failures_max = health.failures_max;
  }
  return terms == Supervision() ? nullptr : make_ref(terms);
}

// In format 1, `root` meant the user of the image, and no user meant it only in Docker.
bool runs_as_image_user(const Version& version, bool docker) {
  const TaskSpec& task = version.task;
  if (task.image.empty()) return false;
  if (!version.image.keeps_earlier_user()) return task.user.empty();
  return task.user == "root" || (docker && task.user.empty());
}

Time send_kills(Service& service, Time now, Calls& calls) {
  Time next = kTimeMax;
  for (Instance& instance : service.instances) {
    if (instance.phase != Instance::Phase::Stopping) continue;
    if (instance.kill_at == kTimeMax || now >= instance.kill_at) {
      calls.kill(instance.task, instance.agent);
      instance.kill_at = now + kKillRepeat;
    }
    next = std::min(next, instance.kill_at);
  }
  return next;
}

}  // namespace

Time ServicesPolicy::step(Time now, Calls& calls) {
  const std::uint64_t launches = state_.launches;
  Time next = kTimeMax;
  std::vector<OfferRequests::Need> needs;
  bool needs_new_ones = false;
  for (Service& service : state_.services) {
    next = std::min(next, advance(service, now, calls));
    const bool backs_off = now < service.backoff.until();
    if (backs_off) next = std::min(next, service.backoff.until());
    const std::uint32_t missing = backs_off ? 0 : launch_missing(service, now);
    if (missing > 0) needs.push_back({&service, missing});
    needs_new_ones = (!std::exchange(service.asked, missing > 0) && missing > 0) || needs_new_ones;
  }
  // Before the answers, so that what they return is not offered again.
  if (needs.empty()) calls.suppress();
  const bool used = offers_.has_copies();
  next = std::min(next, offers_.answer(calls));
  const bool revives = host_->master_preempts()
                           ? requests_.ask_for_room(state_.roles(), needs, used, now, calls)
                           : requests_.ask(needs, used, now, calls);
  if (revives || needs_new_ones) calls.revive();
  next = std::min(next, requests_.next());
  return state_.launches == launches ? next : now;  // New instances have deadlines.
}

Time ServicesPolicy::advance(Service& service, Time now, Calls& calls) {
  if (service.stage == Service::Stage::Waiting && state_.awaited_by(service) == nullptr) {
    service.stage = Service::Stage::Rolling;
  }
  const Service::Stage before = service.stage;
  Time next = kTimeMax;
  if (service.terms.job) {
    const Time wall = host_->wall_time(now);
    if (const Time due = advance_job(service, wall); due != kTimeMax) next = now + (due - wall);
  } else {
    next = advance_rollout(service, host_->publication(), now);
  }
  const Time repeat = send_kills(service, now, calls);
  // A service that has had its turn may wait for this one.
  return service.stage != before ? now : std::min(next, repeat);
}

std::uint32_t ServicesPolicy::launch_missing(Service& service, Time now) {
  const std::uint32_t count = service.terms.job ? launchable_runs(service) : launchable(service);
  if (count == 0) {
    service.obstacle.clear();
    return 0;
  }
  if (!service.asked) service.compares_from = now + OfferRequests::kPatience;
  const Version& version = *launched_version(service);
  const auto placed = offers_.place(service, version.task, count, state_.launches, now);
  for (const OfferPool::Placed& one : placed) launch(service, version, one, now);
  constexpr std::string_view kNoDemand =
      "; with spread or constraints, nothing is preempted for its role";
  const bool compares = !version.task.constraints.empty() || !version.task.spread.empty();
  if (compares && host_->master_preempts() && !service.obstacle.empty() &&
      !service.obstacle.ends_with(kNoDemand))
    service.obstacle += kNoDemand;
  if (!placed.empty() && now < service.compares_from)
    service.compares_from = now + OfferRequests::kPatience;
  return count - static_cast<std::uint32_t>(placed.size());
}

void ServicesPolicy::launch(Service& service, const Version& version,
                            const OfferPool::Placed& placed, Time now) {
  const Offer& offer = offers_.offer(placed);
  const AgentInfo& agent = *offer.info;
  const TaskSpec& task = version.task;
  const bool docker = task.containerizer == TaskSpec::Containerizer::Any
                          ? !task.image.empty() && !without_docker_.contains(offer.agent)
                          : task.containerizer == TaskSpec::Containerizer::Docker;
  service.instances.push_back({.task = task_name(service.name, ++state_.launches),
                               .version = version.number,
                               .agent = offer.agent,
                               .hostname = agent.hostname.str(),
                               .address = (agent.ip.empty() ? agent.hostname : agent.ip).str(),
                               .place = placed.place,
                               .ports = placed.share.ports,
                               .docker = docker,
                               .checked = task.health.kind != CheckKind::None,
                               .confirmed = true,
                               .unchanged = now});
  Instance& instance = service.instances.back();
  choose_pull(service, version, instance);
  instance.image_user = runs_as_image_user(version, docker) && !without_root_.contains(offer.agent);
  offers_.launch(placed, make_ref(TaskInfo{.name = instance.task,
                                           .agent = offer.agent,
                                           .resources = make_ref(placed.share.resources),
                                           .role = offer.role,
                                           .user = Text(task.user),
                                           .kill_grace = task.stop_grace,
                                           .payload = host_->payload(service, task, instance),
                                           .supervision = supervision_of(task)}));
}

}  // namespace meseta::services
