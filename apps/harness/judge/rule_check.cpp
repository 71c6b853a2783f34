// The rules are checked against what is still wrong after all faults have healed.
//
//     stream ended     back               deadline
//     -----|------------|--------------------|-------------------------|---> real time
//          |<------------ settle ----------->|<-- 2 * settle + 2 s --->|
//
// A framework is `resubscribed` when it has subscribed again. The judge calls check_rules() at the
// deadline, and then repeatedly until it returns a value. Each call starts from scratch:
//
// 1. It looks for suspicions, which are possible mistakes, such as an unacknowledged update or a
//    task whose state the framework does not know. A suspicion that began after the deadline is
//    ignored.
// 2. Each suspicion has a time at which it counts as a mistake. Until then, a correct framework
//    can still clear it. The framework has `settle` to subscribe, another `settle` after that to
//    reconcile, and reaction_time_max() for what it should do immediately.
// 3. While any suspicion does not count yet, there is no result. At the right end of the timeline
//    above, such suspicions are dropped, so a check always ends.
// 4. Each rule produces one finding, with the oldest violation as its example. A crash suppresses
//    these findings, and each of them suppresses missed goals, which are probably consequences.
//    An expired failover timeout suppresses all of them, because the framework chose that timeout.
//
// The review comes before the stream is ended. In the review, a framework counts as `resubscribed`
// since its current subscription. The deadline comes as soon as the goals hold, but no suspicion
// counts until `settle` after the faults have healed.
//
// For example, suppose that `settle` is 20 s, so reaction_time_max() is 10 s. The stream is ended
// at 0 s, and the framework is back at 1 s. The framework believes that a task is running, but the
// task ended during a fault.
//
// - If the framework never asks for the task, it breaks `does-not-reconcile` at 21 s.
// - If it names the task in RECONCILE at 6 s and gets no answer, it must ask again at 16 s. If it
//   does not, the suspicion counts at 26 s.
// - If it also names the task at 16 s, the next request is due at 36 s, which is later than
//   `settle` allows. The framework has done all it can, so there is no finding, and a missed goal
//   is only a warning.

#include "harness/judge/rule_check.hpp"

#include <algorithm>
#include <utility>

#include "harness/judge/finding_text.hpp"

namespace meseta::harness {

namespace {

// No suspected mistake counts until this long after the deadline. If this process was stalled, the
// calls that would clear the suspicion may not have been read yet.
constexpr Duration kRecheckDelay = milliseconds(200);
// The first wait of the reconciliation loop in docs/reference/scheduler_api.md. Each later wait is
// twice as long as the previous wait, so it equals the sum of all earlier waits plus this value.
constexpr Duration kFirstReconcileWait = seconds(5);
// A failover timeout of at least this length shows that the tasks are meant to survive a restart of
// the framework.
constexpr Duration kLastingFailover = minutes(5);

class RuleCheck {
 public:
  RuleCheck(const Observations& observations, Time now) : observations_(observations), now_(now) {
    for (const auto& [id, framework] : observations.frameworks) {
      if (newest_ == nullptr || framework.created > newest_->created) newest_ = &framework;
      if (latest_ == nullptr || framework.subscribed > latest_->subscribed) latest_ = &framework;
      lost_revive_ = lost_revive_ || (framework.lost_revive && framework.connection != 0);
      any_resubscribed_ = any_resubscribed_ || framework.resubscribed != Time{};
      if (framework.stream_kept && framework.ends_with_stream()) stream_kept_ = &framework;
      any_torn_down_ =
          any_torn_down_ || (framework.torn_down && framework.subscribed > observations.started);
    }
  }

  std::optional<std::vector<Finding>> run() {
    if (latest_ != nullptr && latest_->expired() && latest_->subscribed != Time{}) {
      findings_.push_back(finding_text::expires(observations_, *latest_));
    } else if (observations_.ended() && (observations_.exit_signal != 0 ||
                                         (observations_.exit_status != 0 && !any_torn_down_))) {
      findings_.push_back(finding_text::crashed(observations_));
    } else {
      for (const auto& [id, framework] : observations_.frameworks) examine(framework);
      report(new_id_, finding_text::new_id);
      report(absent_, finding_text::absent);
      report(unacknowledged_, finding_text::unacknowledged);
      report(unreconciled_, finding_text::unreconciled);
      if (!same_cause()) report(lost_but_running_, finding_text::lost_task_runs);
      if (findings_.empty()) {
        examine_goals();
        report(abandoned_, finding_text::absent, /*warning=*/true);
        if (observations_.ended() && observations_.exit_status != 0)
          findings_.push_back(finding_text::gave_up(observations_));
      }
      if (stream_kept_ != nullptr)
        findings_.push_back(finding_text::expires(observations_, *stream_kept_));
    }
    if (waits_) return std::nullopt;
    examine_offers();
    for (Finding& finding : findings_) finding_text::blame_refusals(observations_, finding);
    examine_checkpoints();
    if (observations_.stall && !observations_.in_review())
      findings_.push_back(*observations_.stall);
    if (observations_.churn) findings_.push_back(*observations_.churn);
    if (observations_.repetition) findings_.push_back(*observations_.repetition);
    if (observations_.reuse) findings_.push_back(*observations_.reuse);
    std::ranges::stable_sort(findings_, {}, &Finding::warning);
    return std::move(findings_);
  }

 private:
  using Example = finding_text::Example;
  // The tasks, operations or frameworks that break one rule. The oldest violation is kept as the
  // example.
  struct Violations {
    Example example;
    Time since;
    std::uint64_t count = 0;
  };

  // Returns true if the time `at`, at which a suspected mistake counts, has been reached. Otherwise
  // postpones the verdict, unless the maximum waiting time has passed.
  bool is_due(Time at) {
    if (observations_.in_review()) at = std::max(at, observations_.healed + observations_.settle);
    if (now_ >= std::max(at, observations_.deadline + kRecheckDelay)) return true;
    waits_ = waits_ || now_ < observations_.deadline + observations_.settle * 2 + seconds(2);
    return false;
  }

  // Adds a violation to `breaches` if it began before the deadline and the time `counts_at` has
  // been reached. `since` is the time at which the violation began.
  void suspect(Violations& breaches, const Example& example, Time since, Time counts_at) {
    if (since > std::max(observations_.deadline, observations_.exited) || !is_due(counts_at))
      return;
    if (breaches.count++ > 0 && breaches.since <= since) return;
    breaches.example = example;
    breaches.since = since;
  }

  void report(const Violations& breaches, Finding (*word)(const Observations&, const Example&),
              bool warning = false) {
    if (breaches.count == 0 || waits_) return;
    findings_.push_back(word(observations_, breaches.example));
    findings_.back().count = breaches.count;
    findings_.back().warning = warning;
  }

  // Returns true if `lost-task-runs` is only a consequence of `does-not-reconcile`. A framework
  // that does not reconcile also fails to notice that its lost tasks still run.
  [[nodiscard]] bool same_cause() const {
    const FrameworkRecord* const framework = unreconciled_.example.framework;
    return framework != nullptr && framework == lost_but_running_.example.framework &&
           framework->asked_by_name < framework->resubscribed;
  }

  void examine(const FrameworkRecord& framework) {
    if (framework.torn_down) return;
    const bool present = framework.resubscribed != Time{} && framework.connection != 0;
    const bool replaced = newest_ != &framework &&
                          newest_->created > std::max(framework.subscribed, framework.launched);
    if (replaced && !present) return examine_leftovers(framework, new_id_);
    if (observations_.ended()) return examine_leftovers(framework, absent_);
    any_active_ = true;
    if (!present) examine_absence(framework);
    if (framework.resubscribed == Time{}) return;
    last_resubscribed_ = std::max(last_resubscribed_, framework.resubscribed);
    if (!framework.refused.empty() && framework.asked_by_name < framework.resubscribed) {
      const auto& [id, task] = *framework.refused.begin();
      refused_ = {&framework, id, &task};
    }
    for (const auto& [id, task] : framework.tasks) {
      examine_receipt({&framework, id, &task}, task.receipt);
      if (task.view() != TaskRecord::View::Accurate) examine_view({&framework, id, &task});
    }
    for (const auto& [id, receipt] : framework.operations)
      examine_receipt({&framework, id}, receipt);
  }

  // Checks for tasks that were left behind by a framework that will not subscribe again, because
  // its command has ended or uses a new framework id.
  void examine_leftovers(const FrameworkRecord& framework, Violations& breaches) {
    // If the framework is removed, the master kills its tasks as soon as it can reach their agents.
    const bool doomed = framework.removed ||
                        (framework.failover_timeout == Duration{} && framework.connection == 0);
    for (const auto& [id, task] : framework.tasks) {
      if (task.kill_arrived) continue;
      if (task.is_alive() && !doomed) {
        suspect(breaches, {&framework, id, &task}, task.launched, {});
      } else if (&breaches == &absent_ && task.is_awaited() &&
                 task.launched > observations_.started) {
        suspect(abandoned_, {&framework, id, &task}, task.launched, {});
      }
    }
  }

  void examine_absence(const FrameworkRecord& framework) {
    Example example{&framework};
    for (const auto& [id, task] : framework.tasks) {
      if (example.task == nullptr && (task.is_alive() || task.is_awaited()))
        example = {&framework, id, &task};
    }
    if (framework.resubscribed != Time{}) {
      if (example.task != nullptr)
        suspect(absent_, example, framework.disconnected,
                framework.disconnected + observations_.settle);
    } else if (example.task != nullptr || !(any_resubscribed_ || any_torn_down_)) {
      // If the command runs several frameworks, a framework without tasks may leave when its work
      // is done. So this is a mistake only if it has a task, or if no framework resubscribed or
      // called TEARDOWN.
      suspect(absent_, example, {}, observations_.started + observations_.settle);
    }
  }

  void examine_receipt(const Example& example, const Receipt& receipt) {
    const FrameworkRecord& framework = *example.framework;
    // The framework may never have read an update that was written to an earlier stream.
    if (!receipt.due() || framework.connection == 0 || receipt.due_since < framework.subscribed)
      return;
    // The framework is still acknowledging earlier updates, so it is slow but not wrong.
    if (framework.acknowledged_up_to < receipt.due_since &&
        framework.acknowledged > observations_.deadline)
      return;
    const Time since = framework.acknowledged_up_to < receipt.due_since
                           ? std::max(receipt.due_since, framework.acknowledged)
                           : receipt.due_since;
    suspect(unacknowledged_, example, since, since + observations_.reaction_time_max());
  }

  // Decides whether the framework is to blame for having a wrong or missing state for this task.
  void examine_view(const Example& example) {
    const FrameworkRecord& framework = *example.framework;
    const TaskRecord& task = *example.task;
    const Time last_seen = std::max(task.launched, task.reported_at);
    const bool asked_for_all = framework.asked_for_all > framework.resubscribed;
    const bool named = task.asked_at > framework.resubscribed;
    Time counts_at = std::max(framework.resubscribed + observations_.settle,
                              task.wrong_since + observations_.reaction_time_max());
    if (task.view() == TaskRecord::View::BelievedLost) {
      // The framework is not to blame if it has asked for all tasks, or if it has not subscribed
      // since the task was reported lost and so had no reason to ask.
      if (asked_for_all || (framework.stream_kept && last_seen > framework.resubscribed))
        return excuse(task);
      return suspect(lost_but_running_, example, task.wrong_since, counts_at);
    }
    // The framework launched the task or got an update during this subscription, so it knows what
    // the master knows and will be told of each change.
    if (last_seen > framework.resubscribed) return excuse(task);
    // A restarted process need not remember the tasks of its predecessor, so asking for all tasks
    // is enough.
    if (last_seen < observations_.started && asked_for_all && !named) return;
    if (named) {
      const Time next_question =
          task.asked_at + (task.asked_at - framework.resubscribed) + kFirstReconcileWait;
      if (next_question > framework.resubscribed + observations_.settle) return excuse(task);
      counts_at = std::max(counts_at, next_question + observations_.reaction_time_max());
    }
    suspect(unreconciled_, example, task.wrong_since, counts_at);
  }

  // Records that the framework has done everything right, but the master has not yet told it the
  // task's true state. Missed goals are then only warnings.
  void excuse(const TaskRecord& task) {
    misled_ = misled_ || task.wrong_since + observations_.reaction_time_max() <= now_;
  }

  static bool lacks_tasks(const GoalResult& result) {
    const auto goal = parse_goal(result.expr, {});
    return goal && is_external(*goal) && !is_about_outages(*goal) &&
           result.value.value <= goal->bound && goal->op != Goal::Op::Less;
  }

  static bool is_own(const GoalResult& result) {
    const auto goal = parse_goal(result.expr, {});
    return goal && is_external(*goal);
  }

  static bool is_own_outage(const GoalResult& result) {
    const auto goal = parse_goal(result.expr, {});
    return goal && is_external(*goal) && is_about_outages(*goal);
  }

  // Returns true if the goal also depends on the scenario's simulated frameworks, which are hit by
  // the same faults as the framework under test.
  [[nodiscard]] bool is_shared(const GoalResult& result) const {
    return observations_.shares_cluster && !is_own(result);
  }

  void examine_goals() {
    const Time calm =
        std::min(observations_.changed, observations_.deadline) + observations_.reaction_time_max();
    for (const GoalResult& goal : observations_.goals) {
      if (goal.met ||
          (any_active_ && !is_due(std::max(calm, last_resubscribed_ + observations_.settle))))
        continue;
      if (observations_.in_review() && lost_revive_ && lacks_tasks(goal)) {
        findings_.push_back(finding_text::revives_once(observations_, goal));
        continue;
      }
      if (refused_.task != nullptr && !misled_ && lacks_tasks(goal)) {
        findings_ = {finding_text::unreconciled(observations_, refused_)};
        return;
      }
      Finding finding = finding_text::missed_goal(observations_, goal);
      // If the framework has ended, the master may not have killed its tasks yet.
      const bool excused =
          !any_active_ &&
          (!is_own(goal) || (observations_.figures.running > 0 && !lacks_tasks(goal)));
      // An outage counts as a failure even if the framework could not have known about it.
      if (is_own_outage(goal)) {
        findings_.push_back(finding_text::missed_sla(observations_, goal));
        continue;
      }
      finding.warning = excused || misled_ || is_shared(goal);
      if (is_shared(goal)) {
        finding.repair =
            "This goal also depends on the scenario's own frameworks, so this is not a failure. "
            "Goals about your framework alone begin with 'external.'.";
      } else if (excused) {
        finding.repair =
            "The framework ended cleanly, so this is not a failure. Check whether it ended too "
            "early.";
      } else if (!any_active_) {
        finding.repair =
            "The framework ended before it met the goal. Look for the cause in its output: some "
            "drivers call TEARDOWN after an exception. If it is meant to exit when its work is "
            "done, set a goal for external.tasks.finished.";
      } else if (misled_) {
        finding.repair =
            "The master has not yet reported a task's actual state to the framework, so this is "
            "not a failure. Raise --settle or --speed.";
      }
      findings_.push_back(std::move(finding));
    }
  }

  // Warns about a framework that has a long failover timeout but does not checkpoint. If its tasks
  // are meant to survive a restart of the framework, they should probably also survive a restart of
  // their agent.
  void examine_checkpoints() {
    const auto is_exposed = [](const auto& entry) {
      const FrameworkRecord& framework = entry.second;
      const auto lives = [](const auto& task) { return task.second.is_alive(); };
      return !framework.checkpoint && framework.failover_timeout >= kLastingFailover &&
             std::ranges::any_of(framework.tasks, lives);
    };
    if (!observations_.ended() && std::ranges::any_of(observations_.frameworks, is_exposed))
      findings_.push_back(finding_text::no_checkpoint(observations_));
  }

  // Warns about offers that the framework had held for at least reaction_time_max() at the
  // deadline.
  void examine_offers() {
    if (observations_.ended()) return;
    std::uint64_t count = 0;
    for (const auto& [framework_id, framework] : observations_.frameworks) {
      if (framework.resubscribed == Time{} || framework.torn_down) continue;
      for (const auto& [id, offer] : framework.offers) {
        if (offer.since + observations_.reaction_time_max() > observations_.deadline) continue;
        if (count == 0) findings_.push_back(finding_text::held_offer(observations_, offer));
        findings_.back().count = ++count;
      }
    }
  }

  const Observations& observations_;
  Time now_;
  const FrameworkRecord* newest_ = nullptr;
  const FrameworkRecord* latest_ = nullptr;  // The framework that subscribed most recently.
  const FrameworkRecord* stream_kept_ = nullptr;
  Time last_resubscribed_;
  bool any_resubscribed_ = false;
  bool lost_revive_ = false;
  bool any_torn_down_ = false;
  bool any_active_ = false;  // True if at least one framework has not ended.
  // True if the master has not told a framework the true state of a task. See excuse().
  bool misled_ = false;
  // True if a suspected mistake is too recent to count, so the verdict must wait.
  bool waits_ = false;
  // A task whose ACCEPT was refused and which the framework did not reconcile. That is allowed if
  // the framework has dropped the task, but a missed goal with too few tasks shows that it still
  // counts the task.
  Example refused_;
  Violations new_id_;
  Violations absent_;
  Violations abandoned_;
  Violations unacknowledged_;
  Violations unreconciled_;
  Violations lost_but_running_;
  std::vector<Finding> findings_;
};

}  // namespace

std::optional<std::vector<Finding>> check_rules(const Observations& observations, Time now) {
  return RuleCheck(observations, now).run();
}

}  // namespace meseta::harness
