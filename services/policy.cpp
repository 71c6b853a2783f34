// How the policy notes what it is told. policy_step.cpp has what it does about it.
#include "services/policy.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/event/decoder.hpp"
#include "services/image_pulls.hpp"
#include "services/job_runs.hpp"
#include "services/status.hpp"

namespace meseta::services {

namespace {

constexpr Duration kStepDelay = milliseconds(10);
constexpr std::size_t kReasonSizeMax = 500;

// Offers do not say which containerizers an agent has. Only a failed launch does, in the words of
// Meseta or of Mesos.
bool lacks_docker(const StatusUpdate& status) {
  constexpr std::array kWords{"cannot run Docker containers", "None of the enabled containerizers"};
  return std::any_of(kWords.begin(), kWords.end(), [&](const char* words) {
    return status.message.view().find(words) != std::string_view::npos;
  });
}

bool failed_its_check(const StatusUpdate& status) {
  return status.state == TaskState::Killed && status.reason != StatusReason::AgentDraining &&
         status.details && !status.details->healthy.value_or(true);
}

// The task is to blame, and not its agent or an operator.
bool is_failure(const StatusUpdate& status) {
  return status.state == TaskState::Failed || status.state == TaskState::Error ||
         status.state == TaskState::Finished || failed_its_check(status);
}

std::string reason_in(const StatusUpdate& status) {
  if (failed_its_check(status)) return "the health check failed";
  if (status.message.empty()) return std::string(meseta::to_string(status.state));
  return std::string(status.message.view().substr(0, kReasonSizeMax));
}

}  // namespace

ServicesPolicy::ServicesPolicy(State state, std::shared_ptr<Host> host,
                               std::shared_ptr<TextMatchers> matchers)
    : state_(std::move(state)), host_(std::move(host)), offers_(std::move(matchers)) {}

// In the simulator this object outlives its process. It keeps only what is stored, so that faults
// show if that is too little.
void ServicesPolicy::started(Time now, Calls& calls) {
  std::string stored;
  Encoder(stored).encode(std::exchange(state_, {}));
  Decoder decoder;
  decoder.feed(stored);
  decoder.decode(state_);
  offers_.clear();
  requests_ = {};
  without_docker_.clear();
  without_root_.clear();
  woken(now, calls);
}

void ServicesPolicy::subscribed(FrameworkId, Time now, Calls& calls) {
  requests_.forget();
  const bool preempts = host_->master_preempts();
  offers_.set_preemption(preempts);
  for (Service& service : state_.services) {
    if (!preempts) service.asked = false;  // Else it would withdraw a demand that has victims.
    for (Instance& instance : service.instances) {
      instance.confirmed = false;
      instance.unchanged.reset();  // The time without a master is not held against it.
    }
  }
  wake_soon(now, calls);
}

void ServicesPolicy::disconnected(Time, Calls&) { offers_.clear(); }

void ServicesPolicy::offered(std::span<const Offer> offers, Time now, Calls& calls) {
  offers_.add(offers, now);
  wake_soon(now, calls);
}

void ServicesPolicy::rescinded(std::span<const OfferId> offers, Time, Calls&) {
  offers_.remove(offers);
}

void ServicesPolicy::update(const StatusUpdate& status, Time now, Calls& calls) {
  Service* const service = state_.find(service_of(status.task));
  Instance* const instance = service == nullptr ? nullptr : service->find(status.task);
  if (!is_present(status.state)) {
    if (service != nullptr && status.reason == StatusReason::ContainerPreempted) {
      service->preemption = status.task.str() + ": " + reason_in(status);
      note_run_preempted(*service, status.task);
    }
    if (instance != nullptr) on_absent(*service, *instance, status, now);
  } else if (instance != nullptr) {
    instance->hear(status, now);
    if (status.state == TaskState::Running) note_pulled(*service, *instance);
  } else if (service != nullptr) {  // It was given up, and its agent has reregistered.
    service->instances.push_back(
        {.task = status.task, .agent = status.agent, .phase = Instance::Phase::Stopping});
  } else {
    calls.kill(status.task, status.agent);
  }
  wake_soon(now, calls);
}

void ServicesPolicy::on_absent(Service& service, Instance& instance, const StatusUpdate& status,
                               Time now) {
  const bool may_return = !is_terminal(status.state);
  if (may_return && !service.terms.job && instance.phase != Instance::Phase::Stopping) {
    instance.phase = Instance::Phase::Lost;
    instance.draining = false;
    instance.kill_at = kTimeMax;
    return;
  }
  const Instance ended = instance;
  service.instances.erase(service.instances.begin() + (&instance - service.instances.data()));
  if (status.reason == StatusReason::ContainerPreempted) return;
  if (!ended.live() || learn_from(service, ended, status)) return;
  std::string why = reason_in(status);
  if (ended.image_user && status.reason == StatusReason::TaskUnauthorized) {
    why += ", which the user of an image needs; set `user` in the file";
  }
  if (service.terms.job) {
    note_run_end(service, ended, status.state, std::move(why), now);
  } else if (is_failure(status)) {
    note_failure(service, ended.version, std::move(why), now);
  }
}

bool ServicesPolicy::learn_from(Service& service, const Instance& ended,
                                const StatusUpdate& status) {
  const Version* const version = launched_version(service);
  const TaskSpec& task = version != nullptr ? version->task : service.target.task;
  if (lacks_docker(status)) {
    if (!ended.docker || task.containerizer != TaskSpec::Containerizer::Any) return false;
    without_docker_.insert(ended.agent);
    return true;
  }
  if (status.reason != StatusReason::ContainerLaunchFailed) return false;
  if (ended.image_user && status.message.view().ends_with("the agent does not run as root")) {
    without_root_.insert(ended.agent);
    return true;
  }
  return pull_otherwise(service, ended, reason_in(status));
}

void ServicesPolicy::wake_soon(Time now, Calls& calls) {
  wake_at_ = std::min(wake_at_, now + kStepDelay);
  calls.wake(wake_at_);
}

void ServicesPolicy::woken(Time now, Calls& calls) {
  next_change_ = host_->make_changes(state_, now);
  const Time next = std::min(next_change_, calls.subscribed() ? step(now, calls) : kTimeMax);
  std::erase_if(state_.services,
                [](const Service& one) { return one.removed && one.instances.empty(); });
  wake_at_ = std::max(next, now + kStepDelay);
  next == kTimeMax ? calls.sleep() : calls.wake(wake_at_);
}

std::vector<Reconcile::Claim> ServicesPolicy::claims() const {
  std::vector<Reconcile::Claim> claims;
  for (const Service& service : state_.services) {
    for (const Instance& instance : service.instances) {
      if (instance.phase != Instance::Phase::Lost)
        claims.push_back({instance.task, instance.agent});
    }
  }
  return claims;
}

std::string ServicesPolicy::unsettled() const {
  if (next_change_ != kTimeMax) return "a change is still to be made";
  for (const Service& service : state_.services) {
    if (is_settled(state_, service)) continue;
    const bool moves = service.obstacle.empty() && service.failure.empty();
    return to_string(status_of(state_, service)) +
           (moves ? "; if it only needs more time, raise the duration" : "");
  }
  return "";
}

}  // namespace meseta::services
