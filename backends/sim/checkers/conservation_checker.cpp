#include "backends/sim/checkers/conservation_checker.hpp"

namespace meseta {

namespace {

std::string number(std::uint64_t n) { return std::to_string(n); }

}  // namespace

void ConservationChecker::ended(const Run& run, TaskState state, Time) {
  const auto next = static_cast<std::uint32_t>(framework_ends_.size());
  const auto [slot, fresh] = slots_.insert(run.framework, next);
  if (fresh) framework_ends_.emplace_back();
  // A task that exceeds its deadline is killed by the launcher, but the agent reports it as failed.
  const bool has_deadline =
      run.task.supervision && run.task.supervision->completion_max > Duration{};
  if (state == TaskState::Killed && has_deadline) state = TaskState::Failed;
  for (EndCounts* const ran : {&ends_, &framework_ends_[*slot]}) {
    if (state == TaskState::Finished) ran->finished += run.copies;
    if (state == TaskState::Failed) ran->failed += run.copies;
  }
}

void ConservationChecker::report_once(Law law, Time now, NodeId node, const std::string& what) {
  if (reported_.insert({law, node}).second) violated(now, node, "conservation: " + what);
}

void ConservationChecker::check(const Census::Counts& counts, const EndCounts& ran, Time now,
                                NodeId node) {
  const std::uint64_t sum = counts.pending + counts.withdrawn + counts.running + counts.finished +
                            counts.failed + counts.killed + counts.lost + counts.error;
  if (sum != counts.submitted) {
    report_once(Law::Sum, now, node,
                "the count of submitted tasks is " + number(counts.submitted) +
                    ", but the counts by state add up to " + number(sum));
  }
  if (counts.finished > ran.finished) {
    report_once(Law::Finished, now, node,
                "the count of finished tasks is " + number(counts.finished) + ", but only " +
                    number(ran.finished) + " finished on the agents");
  }
  if (counts.failed > ran.failed) {
    report_once(Law::Failed, now, node,
                "the count of failed tasks is " + number(counts.failed) + ", but only " +
                    number(ran.failed) + " failed on the agents");
  }
}

void ConservationChecker::check_leader(const Sight::Leader& leader, Time now) {
  if (leader.allocated != leader.tasks) {
    report_once(Law::Allocated, now, leader.node,
                "the master counts " + to_string(leader.allocated) +
                    " as allocated, but its live tasks use " + to_string(leader.tasks));
  }
  if (!leader.total.contains(leader.tasks)) {
    report_once(Law::Total, now, leader.node,
                "the master's live tasks use " + to_string(leader.tasks) +
                    ", but its agents have only " + to_string(leader.total));
  }
}

void ConservationChecker::look(const Sight& sight) {
  check(sight.counts, ends_, sight.now, {});
  for (const Sight::Framework& framework : sight.frameworks) {
    EndCounts ran;
    for (const FrameworkId id : framework.ids) {
      const std::uint32_t* const slot = slots_.find(id);
      if (slot == nullptr) continue;
      ran.finished += framework_ends_[*slot].finished;
      ran.failed += framework_ends_[*slot].failed;
    }
    check(framework.counts, ran, sight.now, framework.node);
  }
  if (sight.leader) check_leader(*sight.leader, sight.now);
}

}  // namespace meseta
