#include "backends/sim/checkers/reconciliation_checker.hpp"

#include <algorithm>
#include <string>

#include "engine/base/probe.hpp"

namespace meseta {

namespace {

using Standing = LeaderBooks::Standing;

// Returns true for the task states that are reported only to partition-aware frameworks.
bool is_partition_state(TaskState state) {
  return state == TaskState::Dropped || state == TaskState::Unreachable ||
         state == TaskState::Gone || state == TaskState::GoneByOperator ||
         state == TaskState::Unknown;
}

std::string answer_text(const std::optional<TaskState>& state) {
  return state ? std::string(to_string(*state)) : "no answer";
}

}  // namespace

std::optional<TaskState> ReconciliationChecker::state(FrameworkId framework,
                                                      const Reconcile::Claim& claim) const {
  const auto task = ledger_.tasks().find({framework, claim.task});
  if (task != ledger_.tasks().end()) return task->second.told;
  const auto& agents = ledger_.agents();
  const auto agent = agents.find(claim.agent);
  if (agent == agents.end()) {
    const bool awaited = std::any_of(agents.begin(), agents.end(), [](const auto& known) {
      return known.second.standing == Standing::Awaited;
    });
    if (!claim.agent.valid() && awaited) return std::nullopt;
    return TaskState::Unknown;
  }
  switch (agent->second.standing) {
    case Standing::Admitting:
    case Standing::Awaited:
      PROBE("checker: asked about an agent whose state is not yet decided");
      return std::nullopt;
    case Standing::Registered:
    case Standing::ShutDown:
      return TaskState::Gone;
    case Standing::Unreachable:
      return TaskState::Unreachable;
    case Standing::Gone:
      return TaskState::GoneByOperator;
  }
  return std::nullopt;
}

std::optional<TaskState> ReconciliationChecker::expected(FrameworkId framework,
                                                         const Reconcile::Claim& claim) const {
  const std::optional<TaskState> is = state(framework, claim);
  if (!is || !is_partition_state(*is) || ledger_.info(framework)->partition_aware) return is;
  return TaskState::Lost;
}

void ReconciliationChecker::report(FrameworkId framework, const Text& task, const std::string& what,
                                   Time now) const {
  violated(now, ledger_.leader(),
           "reconciliation: the master was asked about task " + task.str() + " of framework " +
               to_string(framework) + " and gave " + what);
}

void ReconciliationChecker::check(FrameworkId framework,
                                  const std::vector<Reconcile::Claim>& claims,
                                  const Answers& answers, Time now) const {
  auto next = answers.begin();
  for (const Reconcile::Claim& claim : claims) {
    const std::optional<TaskState> wanted = expected(framework, claim);
    std::optional<TaskState> reported;
    if (next != answers.end() && (*next)->task == claim.task) reported = (*next++)->state;
    if (reported != wanted) {
      report(framework, claim.task, answer_text(reported) + ", expected " + answer_text(wanted),
             now);
    }
  }
  if (next != answers.end()) {
    report(framework, (*next)->task, answer_text((*next)->state) + ", expected no other answer",
           now);
  }
}

// Checks that each reconciliation answer in `wants` is correct, without checking whether an answer
// is missing.
void ReconciliationChecker::check_each(std::span<const Want> wants, Time now) const {
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<UpdateForward>()) continue;
    const StatusUpdate& status = want.body.as<UpdateForward>().status;
    const bool answers =
        status.reason == StatusReason::Reconciliation && status.source == StatusSource::Master;
    if (!answers || !ledger_.info(status.framework)) continue;
    const std::optional<TaskState> wanted = expected(status.framework, {status.task, status.agent});
    if (status.state == wanted) continue;
    report(status.framework, status.task,
           answer_text(status.state) + ", expected " + answer_text(wanted), now);
  }
}

EventFilter ReconciliationChecker::watched() const {
  return EventFilter::heard<Reconcile>() | EventFilter::sent<UpdateForward>();
}

void ReconciliationChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (what.target != ledger_.leader() || !(body.is<Reconcile>() || body.is<Alarm>())) return;
  const FrameworkId framework = ledger_.framework(what.event.session);
  if (body.is<Alarm>() || ledger_.limited(framework)) return check_each(wants, now);
  if (!framework.valid()) return;
  Answers answers;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<UpdateForward>()) continue;
    const StatusUpdate& status = want.body.as<UpdateForward>().status;
    if (status.uuid.valid() || status.source != StatusSource::Master ||
        status.reason != StatusReason::Reconciliation) {
      report(framework, status.task,
             "an update that is not an answer, expected one without uuid, from the master and with "
             "REASON_RECONCILIATION",
             now);
    }
    answers.push_back(&status);
  }
  std::vector<Reconcile::Claim> claims = what.event.as<Reconcile>().tasks;
  if (claims.empty()) {
    // An empty list asks about all tasks of the framework that the master knows. The answers may
    // come in any order.
    for (const auto& [task, known] : ledger_.tasks()) {
      if (task.framework == framework) claims.push_back({task.name, known.agent});
    }
    std::sort(answers.begin(), answers.end(),
              [](const StatusUpdate* a, const StatusUpdate* b) { return a->task < b->task; });
  }
  check(framework, claims, answers, now);
}

}  // namespace meseta
