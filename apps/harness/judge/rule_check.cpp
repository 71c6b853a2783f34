// The rules are checked against what has remained wrong after all faults have healed.
//
//     stream ended     back               deadline
//     -----|------------|--------------------|-------------------------|---> real time
//          |<------------ settle ----------->|<-- 2 * settle + 2 s --->|
//
// A framework is `back` when it has subscribed again. The judge calls check_rules() at the
// deadline, and then again until it returns a value. Each call starts afresh:
//
// 1. It looks for suspicions, such as an update without an acknowledgement, or a task whose state
//    the framework does not know. One that began after the deadline is ignored.
// 2. Each suspicion has a time at which it counts. Until then a correct framework can still clear
//    it. It has `settle` to subscribe, `settle` from then on to reconcile, and patience() for what
//    it should do at once.
// 3. While a suspicion does not count yet, there is no result. At the end of the picture such
//    suspicions are dropped, so a check always ends.
// 4. Each rule gives one finding, with the oldest breach as its example. A crash hides these
//    findings, and each of them hides missed goals, which probably follow from it. The end
//    of the failover timeout hides them all, as the framework has asked for that.
//
// In the review before that, a framework is `back` since its present subscription. The deadline
// comes as soon as the goals hold, but no suspicion counts until `settle` after the faults healed.
//
// For example, `settle` is 20 s, so patience() is 10 s. The stream is ended at 0 s, and the
// framework is back at 1 s. It was told that a task runs, which has in fact ended during a fault.
//
// - If it never asks for the task, that counts at 21 s: it breaks `does-not-reconcile`.
// - If it names the task at 6 s and gets no answer, its next question is due at 16 s. If that does
//   not come, the suspicion counts at 26 s.
// - If it names the task at 16 s too, the next question is due at 36 s, later than `settle` allows.
//   It has done its part. There is no finding, and a missed goal is only a warning.

#include "harness/judge/rule_check.hpp"

#include <algorithm>
#include <utility>

#include "harness/judge/finding_text.hpp"

namespace meseta::harness {

namespace {

// After a stall of this process, the calls that clear a suspicion may wait unread. So no
// suspicion counts until this long after the deadline.
constexpr Duration kSecondLook = milliseconds(200);
// The first wait in docs/reference/scheduler_api.md. Each later one is twice as long, so it is
// as long as all earlier ones together, plus this.
constexpr Duration kFirstReconcileWait = seconds(5);
// A failover timeout of this length shows that the tasks are meant to outlast the framework.
constexpr Duration kLastingFailover = minutes(5);

class RuleCheck {
 public:
  RuleCheck(const Observations& observations, Time now) : observations_(observations), now_(now) {
    for (const auto& [id, framework] : observations.frameworks) {
      if (newest_ == nullptr || framework.created > newest_->created) newest_ = &framework;
      if (latest_ == nullptr || framework.subscribed > latest_->subscribed) latest_ = &framework;
      lost_revive_ = lost_revive_ || (framework.lost_revive && framework.connection != 0);
      any_back_ = any_back_ || framework.back != Time{};
      if (framework.spared && framework.ends_with_stream()) spared_ = &framework;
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
      if (!same_cause()) report(given_up_, finding_text::lost_task_runs);
      if (findings_.empty()) {
        examine_goals();
        report(abandoned_, finding_text::absent, /*warning=*/true);
        if (observations_.ended() && observations_.exit_status != 0)
          findings_.push_back(finding_text::gave_up(observations_));
      }
      if (spared_ != nullptr) findings_.push_back(finding_text::expires(observations_, *spared_));
    }
    if (waits_) return std::nullopt;
    examine_offers();
    for (Finding& finding : findings_) finding_text::blame_refusals(observations_, finding);
    examine_checkpoints();
    if (observations_.stall && !observations_.in_review())
      findings_.push_back(*observations_.stall);
    if (observations_.churn) findings_.push_back(*observations_.churn);
    if (observations_.haste) findings_.push_back(*observations_.haste);
    if (observations_.reuse) findings_.push_back(*observations_.reuse);
    std::ranges::stable_sort(findings_, {}, &Finding::warning);
    return std::move(findings_);
  }

 private:
  using Example = finding_text::Example;
  // The tasks, operations or frameworks that break one rule. The oldest breach is the example.
  struct Breaches {
    Example example;
    Time since;
    std::uint64_t count = 0;
  };

  // Whether the time has come. If not, the verdict waits for it.
  bool ripe(Time at) {
    if (observations_.in_review()) at = std::max(at, observations_.healed + observations_.settle);
    if (now_ >= std::max(at, observations_.deadline + kSecondLook)) return true;
    waits_ = waits_ || now_ < observations_.deadline + observations_.settle * 2 + seconds(2);
    return false;
  }

  // `since` is when the breach began.
  void suspect(Breaches& breaches, const Example& example, Time since, Time counts_at) {
    if (since > std::max(observations_.deadline, observations_.exited) || !ripe(counts_at)) return;
    if (breaches.count++ > 0 && breaches.since <= since) return;
    breaches.example = example;
    breaches.since = since;
  }

  void report(const Breaches& breaches, Finding (*word)(const Observations&, const Example&),
              bool warning = false) {
    if (breaches.count == 0 || waits_) return;
    findings_.push_back(word(observations_, breaches.example));
    findings_.back().count = breaches.count;
    findings_.back().warning = warning;
  }

  // A framework that does not reconcile at all also misses its lost tasks.
  [[nodiscard]] bool same_cause() const {
    const FrameworkRecord* const framework = unreconciled_.example.framework;
    return framework != nullptr && framework == given_up_.example.framework &&
           framework->asked_by_name < framework->back;
  }

  void examine(const FrameworkRecord& framework) {
    if (framework.torn_down) return;
    const bool present = framework.back != Time{} && framework.connection != 0;
    const bool replaced = newest_ != &framework &&
                          newest_->created > std::max(framework.subscribed, framework.launched);
    if (replaced && !present) return examine_leftovers(framework, new_id_);
    if (observations_.ended()) return examine_leftovers(framework, absent_);
    at_work_ = true;
    if (!present) examine_absence(framework);
    if (framework.back == Time{}) return;
    last_back_ = std::max(last_back_, framework.back);
    if (!framework.refused.empty() && framework.asked_by_name < framework.back) {
      const auto& [id, task] = *framework.refused.begin();
      refused_ = {&framework, id, &task};
    }
    for (const auto& [id, task] : framework.tasks) {
      examine_receipt({&framework, id, &task}, task.receipt);
      if (task.view() != TaskRecord::View::True) examine_view({&framework, id, &task});
    }
    for (const auto& [id, receipt] : framework.operations)
      examine_receipt({&framework, id}, receipt);
  }

  // For a framework that will not return: its command has ended, or uses a new framework id.
  void examine_leftovers(const FrameworkRecord& framework, Breaches& breaches) {
    // Then the master kills the tasks as soon as it reaches their agents.
    const bool doomed = framework.removed ||
                        (framework.failover_timeout == Duration{} && framework.connection == 0);
    for (const auto& [id, task] : framework.tasks) {
      if (task.kill_arrived) continue;
      if (task.lives() && !doomed) {
        suspect(breaches, {&framework, id, &task}, task.launched, {});
      } else if (&breaches == &absent_ && task.awaited() && task.launched > observations_.started) {
        suspect(abandoned_, {&framework, id, &task}, task.launched, {});
      }
    }
  }

  void examine_absence(const FrameworkRecord& framework) {
    Example example{&framework};
    for (const auto& [id, task] : framework.tasks) {
      if (example.task == nullptr && (task.lives() || task.awaited()))
        example = {&framework, id, &task};
    }
    if (framework.back != Time{}) {
      if (example.task != nullptr)
        suspect(absent_, example, framework.disconnected,
                framework.disconnected + observations_.settle);
    } else if (example.task != nullptr || !(any_back_ || any_torn_down_)) {
      // One of several frameworks may just leave when its work is done.
      suspect(absent_, example, {}, observations_.started + observations_.settle);
    }
  }

  void examine_receipt(const Example& example, const Receipt& receipt) {
    const FrameworkRecord& framework = *example.framework;
    // What was written to an earlier stream may never have been read.
    if (!receipt.due() || framework.connection == 0 || receipt.due_since < framework.subscribed)
      return;
    // A slow framework has not come to this update yet.
    if (framework.acknowledged_up_to < receipt.due_since &&
        framework.acknowledged > observations_.deadline)
      return;
    const Time since = framework.acknowledged_up_to < receipt.due_since
                           ? std::max(receipt.due_since, framework.acknowledged)
                           : receipt.due_since;
    suspect(unacknowledged_, example, since, since + observations_.patience());
  }

  // For a task of which the framework was not told the truth.
  void examine_view(const Example& example) {
    const FrameworkRecord& framework = *example.framework;
    const TaskRecord& task = *example.task;
    const Time heard = std::max(task.launched, task.told_at);
    const bool asked_for_all = framework.asked_for_all > framework.back;
    const bool named = task.asked_at > framework.back;
    Time counts_at = std::max(framework.back + observations_.settle,
                              task.wrong_since + observations_.patience());
    if (task.view() == TaskRecord::View::GivenUp) {
      // Without a new subscription it has had no reason to ask.
      if (asked_for_all || (framework.spared && heard > framework.back)) return excuse(task);
      return suspect(given_up_, example, task.wrong_since, counts_at);
    }
    // It knows what the master knows, and will be told of each change.
    if (heard > framework.back) return excuse(task);
    // A new process need not remember the tasks of the old one.
    if (heard < observations_.started && asked_for_all && !named) return;
    if (named) {
      const Time next_question =
          task.asked_at + (task.asked_at - framework.back) + kFirstReconcileWait;
      if (next_question > framework.back + observations_.settle) return excuse(task);
      counts_at = std::max(counts_at, next_question + observations_.patience());
    }
    suspect(unreconciled_, example, task.wrong_since, counts_at);
  }

  // The framework has done its part, but the master has not told it the truth.
  void excuse(const TaskRecord& task) {
    misled_ = misled_ || task.wrong_since + observations_.patience() <= now_;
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

  // Faults that are drawn for this framework also hit the others.
  [[nodiscard]] bool is_shared(const GoalResult& result) const {
    return observations_.shares_cluster && !is_own(result);
  }

  void examine_goals() {
    const Time calm =
        std::min(observations_.changed, observations_.deadline) + observations_.patience();
    for (const GoalResult& goal : observations_.goals) {
      if (goal.met || (at_work_ && !ripe(std::max(calm, last_back_ + observations_.settle))))
        continue;
      if (observations_.in_review() && lost_revive_ && lacks_tasks(goal)) {
        findings_.push_back(finding_text::revives_once(observations_, goal));
        continue;
      }
      if (refused_.task != nullptr && !misled_ && lacks_tasks(goal)) {
        findings_ = {finding_text::unreconciled(observations_, refused_)};
        return;
      }
      Finding finding = finding_text::missed(observations_, goal);
      // The master may not have killed the tasks of a framework that has ended.
      const bool excused =
          !at_work_ && (!is_own(goal) || (observations_.figures.running > 0 && !lacks_tasks(goal)));
      // An outage has happened, whatever the framework could know of it.
      if (is_own_outage(goal)) {
        findings_.push_back(finding_text::missed_sla(observations_, goal));
        continue;
      }
      finding.warning = excused || misled_ || is_shared(goal);
      if (is_shared(goal)) {
        finding.repair =
            "This goal also depends on the scenario's own frameworks, so this is no failure. Goals "
            "about your framework alone begin with 'external.'.";
      } else if (excused) {
        finding.repair =
            "The framework has ended in order, so this is no failure. See whether it has ended too "
            "early.";
      } else if (!at_work_) {
        finding.repair =
            "The framework has ended before it met the goal. Look for the cause in its output: "
            "some drivers call TEARDOWN after an exception. If it ends when its work is done, "
            "set a goal for external.tasks.finished.";
      } else if (misled_) {
        finding.repair =
            "The master has not told the framework the truth about a task yet, so this is no "
            "failure. Raise --settle or --speed.";
      }
      findings_.push_back(std::move(finding));
    }
  }

  // A framework whose tasks are meant to outlast its own restart rarely wants them to end with that
  // of an agent.
  void examine_checkpoints() {
    const auto is_exposed = [](const auto& entry) {
      const FrameworkRecord& framework = entry.second;
      const auto lives = [](const auto& task) { return task.second.lives(); };
      return !framework.checkpoint && framework.failover_timeout >= kLastingFailover &&
             std::ranges::any_of(framework.tasks, lives);
    };
    if (!observations_.ended() && std::ranges::any_of(observations_.frameworks, is_exposed))
      findings_.push_back(finding_text::no_checkpoint(observations_));
  }

  // An offer counts if it was held for patience() at the deadline.
  void examine_offers() {
    if (observations_.ended()) return;
    std::uint64_t count = 0;
    for (const auto& [framework_id, framework] : observations_.frameworks) {
      if (framework.back == Time{} || framework.torn_down) continue;
      for (const auto& [id, offer] : framework.offers) {
        if (offer.since + observations_.patience() > observations_.deadline) continue;
        if (count == 0) findings_.push_back(finding_text::held(observations_, offer));
        findings_.back().count = ++count;
      }
    }
  }

  const Observations& observations_;
  Time now_;
  const FrameworkRecord* newest_ = nullptr;
  const FrameworkRecord* latest_ = nullptr;  // To subscribe.
  const FrameworkRecord* spared_ = nullptr;
  Time last_back_;
  bool any_back_ = false;
  bool lost_revive_ = false;
  bool any_torn_down_ = false;
  bool at_work_ = false;  // Not all frameworks have ended.
  bool misled_ = false;   // See excuse().
  bool waits_ = false;    // A suspicion does not count yet.
  // A framework may forget a task whose ACCEPT was refused. A lack of tasks shows that it has not.
  Example refused_;
  Breaches new_id_;
  Breaches absent_;
  Breaches abandoned_;
  Breaches unacknowledged_;
  Breaches unreconciled_;
  Breaches given_up_;
  std::vector<Finding> findings_;
};

}  // namespace

std::optional<std::vector<Finding>> check_rules(const Observations& observations, Time now) {
  return RuleCheck(observations, now).run();
}

}  // namespace meseta::harness
