// This file has the code with which ServicesPolicy launches and supervises the tasks that pull
// images in advance. reconcile/prefetch.hpp describes the rules.
#include "engine/base/number_text.hpp"
#include "services/abilities/agent_fitness.hpp"
#include "services/policy.hpp"
#include "services/reconcile/image_pulls.hpp"
#include "services/reconcile/instance_launch.hpp"
#include "services/reconcile/prefetch.hpp"
#include "services/reconcile/registry_logins.hpp"
#include "services/reconcile/suspicion.hpp"
#include "services/report/condition.hpp"

namespace meseta::services {

namespace {

// Records a failed pull. If only the agent is to blame and the service has no slots, the pull is
// abandoned, because the replacement instance can run on another agent.
void note_failed_pull(Service& service, Prefetch& prefetch, const Instance& task, std::string why,
                      Time now) {
  if (note_failed_on_own_agent(service, task, std::move(why), now) && !service.has_slots())
    prefetch.images.clear();
}

}  // namespace

bool ServicesPolicy::on_prefetch_update(Service& service, const StatusUpdate& status, Time now) {
  auto& all = service.progress.prefetches;
  const auto found = std::find_if(all.begin(), all.end(), [&](const auto& one) {
    return one.second.task && one.second.task->task == status.task;
  });
  if (found == all.end()) return false;
  if (is_present(status.state)) return true;
  Prefetch& prefetch = found->second;
  const Instance ended = *std::exchange(prefetch.task, std::nullopt);
  prefetch.since = now;
  EndCause cause = cause_of_end(ended, status);
  advise_on_login(service, owner_.in_cluster, cause);
  if (has_pulled(status.state, cause)) {
    if (ended.pulls || !ended.digest.empty()) note_pulled(service, ended);
    prefetch.images.pop_back();
  } else if ((status.state == TaskState::Failed || status.state == TaskState::Error) &&
             !adapt_launch(service, ended, cause)) {
    note_failed_pull(service, prefetch, ended, std::move(cause.text), now);
  }
  return true;
}

bool ServicesPolicy::launch_prefetch(Service& service, AgentId agent, Prefetch& prefetch,
                                     Time now) {
  const Version& whole = *service.version(prefetch.version);
  Version version{whole.number, prefetch_task(whole.task, prefetch.images.back())};
  version.image = whole.image;
  if (version.task.image != whole.task.image) version.image = {.kind = ImageChoice::Kind::Kept};
  for (std::size_t i = 0; i < offers_.size(); ++i) {
    const Offer& offer = offers_.at(i);
    if (offer.agent != agent || offer.role.view() != version.task.role) continue;
    const Resources taken = offers_.take_up_to(i, service, resources_of(version.task).scalars());
    if (taken.empty()) continue;
    Instance& task = prefetch.task.emplace(new_instance(service, version, offer, now));
    task.task = Text(task.task.str() + ".pull");
    prefetch.since = now;
    // The task is described as a job, because it is expected to exit.
    const Service job{
        .name = service.name + ".pull", .terms = {.job = true}, .logins = service.logins};
    offers_.add_operation(i, launch_of(version.task, task, taken,
                                       host_->payloads({job, version.task, task, Addresses()})));
    return true;
  }
  return false;
}

bool ServicesPolicy::advance_prefetches(Service& service, Time now, Calls& calls) {
  forget_prefetches(service);
  bool needs_offers = false;
  for (auto& [agent, prefetch] : service.progress.prefetches) {
    if (prefetch.images.empty()) continue;
    const Duration timeout = service.terms.update.timeout;
    if (prefetch.task && now >= prefetch.since + timeout) {
      const Instance hung = *std::exchange(prefetch.task, std::nullopt);
      calls.kill(hung.task, agent);
      note_failed_pull(
          service, prefetch, hung,
          prefetch.images.back() + " was not pulled within " + print_duration(timeout.ns), now);
      service.due = now;
      continue;
    }
    if (!prefetch.task && !service.logins.empty()) {
      const AgentFitness fitness(host_->abilities(), service, service.target.task);
      // When the agent's report of its abilities arrives, all services are looked at again.
      if (fitness.is_awaited(agent)) continue;
      // This agent must not receive the registry logins, and it will get no instance either.
      if (fitness.is_unable(agent)) {
        prefetch.images.clear();
        service.due = now;
        continue;
      }
    }
    const Time start = retry_time(service, agent);
    if (!prefetch.task) prefetch.since = std::max(prefetch.since, start);
    if (prefetch.task || now < start || launch_prefetch(service, agent, prefetch, now)) {
      service.due = std::min(service.due, prefetch.task ? prefetch.since + timeout : start);
    } else if (now < prefetch.since + kPrefetchOfferWait) {
      service.due = std::min(service.due, prefetch.since + kPrefetchOfferWait);
      needs_offers = true;
    } else {
      service.pull_warning =
          prefetch.hostname + " had no free capacity to pull the image in advance";
      prefetch.images.clear();
      service.due = now;
    }
    if (prefetch.task)
      note_wait(service, {ConditionKind::Pull,
                          "pulls " + prefetch.images.back() + " on " + prefetch.hostname});
  }
  return needs_offers;
}

}  // namespace meseta::services
