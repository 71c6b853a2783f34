#include "harness/judge/finding_text.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "harness/judge/story.hpp"
#include "text/numbers.hpp"
#include "text/readable.hpp"

namespace meseta::harness::finding_text {

namespace {

// The reconciliation loop in the documentation asks for tasks by id after 5 s, and again after 15
// s. With a shorter --settle, a finding suggests raising it.
constexpr Duration kDocumentedSettle = seconds(15);
constexpr const char* kSubscribeAgain =
    "When the stream ends, or a call gets status 307, 403 or 503 or no response, wait a second and "
    "subscribe again with the same id. Retry until that succeeds.";

Finding finding_for_rule(const std::string& rule) {
  return {.rule = rule, .docs = "docs/reference/check.md#" + rule};
}

Finding finding_for_example(const std::string& rule, const Observations& observations,
                            const Example& example) {
  Finding finding = finding_for_rule(rule);
  if (example.task == nullptr) {
    finding.story = story_until(observations, kTimeMax);
    return finding;
  }
  finding.task = printable_text(example.id.view());
  finding.story = story_of(observations, example.id, *example.task);
  return finding;
}

std::string false_view(const Finding& finding, const TaskRecord& task) {
  return "Task '" + finding.task + "' " + real_state_text(task) +
         (task.reported ? ", but" : ", and") + " the framework was " +
         (task.reported ? "last told " + std::string(to_string(*task.reported))
                        : "told nothing about it") +
         ".";
}

std::string how_to_reconcile(const Observations& observations, const Example& example) {
  const FrameworkRecord& framework = *example.framework;
  const TaskRecord& task = *example.task;
  const Time asked = std::max(framework.asked_for_all, framework.asked_by_name);
  if (asked < framework.resubscribed) {
    return std::string(asked == Time{} ? "It has never called RECONCILE."
                                       : "It has not called RECONCILE since it subscribed again.") +
           " After each SUBSCRIBED, call RECONCILE with an empty list, then with the tasks for "
           "which no update has arrived.";
  }
  if (task.view() == TaskRecord::View::BelievedLost ||
      std::max(task.launched, task.reported_at) < observations.started) {
    return "It reconciles only tasks that it names. After each SUBSCRIBED, also call RECONCILE "
           "with an empty list, and kill or adopt the tasks that you do not expect.";
  }
  if (task.asked_at > framework.resubscribed) {
    return "It gave up too early: the master does not answer while it waits for an agent. Ask "
           "again after 5 s, 10 s, 20 s and so on, until each task has had an update.";
  }
  if (framework.asked_by_name < framework.resubscribed) {
    return "It reconciles only with an empty list, and the master answers that only for tasks that "
           "it knows. Afterwards, call RECONCILE with the ids of the tasks for which no update has "
           "arrived.";
  }
  return "Its RECONCILE leaves out this task. Record each task before its ACCEPT is sent, and name "
         "all tasks that have not ended, including those that have never had an update.";
}

std::string how_to_survive(const Observations& observations, bool repeated) {
  const std::string look = "Look for the cause in its output. ";
  if (observations.error.at > observations.attempted)
    return look + "The master's last event was the error '" + observations.error.text + "'.";

  if (repeated)
    return look +
           "Its last update was a duplicate. If that caused the failure, expect updates to arrive "
           "twice, even for a task that you have forgotten.";
  return look + kSubscribeAgain +
         " Expect repeated updates, and updates for tasks that you do not know. To exit with an "
         "error on purpose, call TEARDOWN first.";
}

// Returns the task whose terminal update was delivered twice just before the command exited, as the
// likely cause. Returns an empty example if a fault or another event came in between.
Example cause_of_crash(const Observations& observations) {
  const auto framework = observations.frameworks.find(observations.repeated.framework);
  if (framework == observations.frameworks.end()) return {};
  const auto task = framework->second.tasks.find(observations.repeated.name);
  if (task == framework->second.tasks.end()) return {};
  const Time fault =
      observations.faults.size() == 0 ? Time{} : observations.faults.list().back().at;
  const Time other = std::max({fault, observations.stream_ended, observations.started,
                               observations.error.at, observations.refusal.at,
                               observations.last_event.at, observations.exited - seconds(2)});
  if (task->second.reported_at < other) return {};
  return {&framework->second, task->first, &task->second};
}

// Returns true if the goal is about the number of running or finished tasks.
bool counts_work(const GoalResult& result) {
  const auto goal = parse_goal(result.expr, {});
  return goal && (goal->path.starts_with("external.tasks.running") ||
                  goal->path == "external.tasks.finished");
}

// Returns a task that may explain a missed goal. We prefer a task that still runs although it was
// reported lost or the framework tried to kill it. Otherwise we take the task that ended last.
Example cause_of_missed_goal(const Observations& observations) {
  Example found;
  std::pair<bool, Time> best;
  for (const auto& [framework_id, framework] : observations.frameworks) {
    for (const auto& [id, task] : framework.tasks) {
      const bool extra = task.is_alive() && (task.was_believed_lost || task.kill_asked);
      const std::pair rank(extra, task.reported_at);
      if (task.launched == Time{} || (task.is_alive() && !extra) || rank <= best) continue;
      best = rank;
      found = {&framework, id, &task};
    }
  }
  return found;
}

}  // namespace

Finding crashed(const Observations& observations) {
  Finding finding = finding_for_example("crashed", observations, cause_of_crash(observations));
  finding.what =
      observations.exit_signal != 0
          ? "The command was ended by signal " + std::to_string(observations.exit_signal) + "."
          : "The command ended with status " + std::to_string(observations.exit_status) +
                ", without TEARDOWN.";
  finding.repair = how_to_survive(observations, !finding.task.empty());
  return finding;
}

Finding new_id(const Observations& observations, const Example& example) {
  Finding finding = finding_for_example("new-framework-id", observations, example);
  finding.what = "The framework subscribed under a new id, and left task '" + finding.task +
                 "' behind under " + example.framework->id + ".";
  finding.repair =
      "Keep the id from SUBSCRIBED, and send it in framework_id and framework_info.id of each "
      "later SUBSCRIBE.";
  if (example.framework->subscribed < observations.started) {
    finding.repair +=
        " The id must outlive the process, so store it before the first launch (in this check, in "
        "$MESETA_FOLDER).";
  }
  return finding;
}

Finding absent(const Observations& observations, const Example& example) {
  Finding finding = finding_for_example("does-not-resubscribe", observations, example);
  const FrameworkRecord& framework = *example.framework;
  if (observations.ended()) {
    finding.what =
        "The command ended without TEARDOWN, and did not wait for task '" + finding.task + "'.";
    finding.repair = std::string(kSubscribeAgain) + " When the work is done, call TEARDOWN.";
    return finding;
  }
  // Show what happened to the stream, because that explains more than the task's updates do.
  const Time cut = framework.connection == 0 ? framework.disconnected : kTimeMax;
  std::vector<std::string> story = story_until(observations, cut);
  if (example.task != nullptr) story.push_back(story_end(example.id, *example.task));
  finding.story = std::move(story);
  finding.what = "The framework lost its stream and did not subscribe again " +
                 (framework.v0 ? "in time" : "within " + to_text(observations.settle)) + ".";
  if (observations.error.at > observations.attempted) {
    finding.repair =
        "Correct its SUBSCRIBE. The master refuses it: '" + observations.error.text + "'.";
  } else if (observations.refusal.at > observations.attempted &&
             observations.refusal_status == 307) {
    finding.repair =
        "It keeps calling a master that answers 307. Subscribe at the address in the Location "
        "header, which has no scheme, as in //HOST:PORT/api/v1/scheduler.";
  } else if (framework.v0 && observations.real_addresses) {
    finding.repair =
        "Its driver must register again with each new leader, even one with the same pid. Most v0 "
        "drivers detect a new leader only through ZooKeeper, so pass {zk} here and use ZooKeeper "
        "in production.";
  } else if (framework.v0) {
    finding.repair =
        "Its driver must notice the new leader, which has another pid in /state, and register "
        "there with the same id. If it waits longer on purpose, raise --settle.";
  } else if (framework.connection != 0) {
    finding.repair =
        "Its stream went silent, and it did not open a new one. Subscribe again when nothing has "
        "arrived for five of the heartbeat intervals that SUBSCRIBED announces.";
  } else {
    finding.repair = std::string(kSubscribeAgain) +
                     " Do the same when nothing has arrived for five heartbeat intervals, even "
                     "before SUBSCRIBED. If it waits longer on purpose, raise --settle.";
  }
  return finding;
}

Finding unacknowledged(const Observations& observations, const Example& example) {
  Finding finding = finding_for_example("does-not-acknowledge", observations, example);
  const bool of_task = example.task != nullptr;
  const Receipt& receipt =
      of_task ? example.task->receipt : example.framework->operations.at(example.id);
  finding.what = "The update " + std::string(receipt.state) +
                 (of_task ? " of task '" : " of operation '") + printable_text(example.id.view()) +
                 "' was delivered " + counted(receipt.deliveries, "time") +
                 ", and is still unacknowledged.";
  if (receipt.misaddressed) {
    finding.repair =
        "Its acknowledgement has a different uuid or agent_id. Copy both from the update.";
  } else if (receipt.acknowledged != Time{}) {
    finding.repair =
        "Its first acknowledgement was lost. Acknowledge an update each time it arrives.";
  } else if (example.framework->acknowledged != Time{} &&
             example.framework->acknowledged_up_to < receipt.due_since) {
    finding.repair =
        "It has acknowledged earlier updates, but neither this one nor a later one. Either it "
        "skips such updates, or it has not read this one: a client that splits the stream into "
        "lines or blocks gets each event only when the next one comes.";
  } else if (of_task) {
    finding.repair =
        "Call ACKNOWLEDGE for every update that has a uuid, whatever its state, and even if you do "
        "not know the task. Until then, no further updates are sent for that task.";
  } else {
    finding.repair = "Call ACKNOWLEDGE_OPERATION_STATUS for every status that has a uuid.";
  }
  return finding;
}

Finding unreconciled(const Observations& observations, const Example& example) {
  Finding finding = finding_for_example("does-not-reconcile", observations, example);
  finding.what = false_view(finding, *example.task);
  finding.repair = how_to_reconcile(observations, example);
  if (observations.settle < kDocumentedSettle)
    finding.repair += " If it waits before it asks, raise --settle.";
  return finding;
}

Finding lost_task_runs(const Observations& observations, const Example& example) {
  Finding finding = finding_for_example("lost-task-runs", observations, example);
  finding.what = false_view(finding, *example.task);
  finding.repair = how_to_reconcile(observations, example);
  return finding;
}

Finding missed_goal(const Observations& observations, const GoalResult& goal) {
  const bool of_tasks = goal.expr.find("external.tasks.") != std::string::npos;
  const Example example = of_tasks ? cause_of_missed_goal(observations) : Example{};
  Finding finding = finding_for_example("misses-goal", observations, example);
  finding.what = "The goal '" + printable_text(goal.expr) + "' is missed: the value is " +
                 to_text(goal.value) + ".";
  if (!goal.why_unmeasured.empty()) {
    finding.what = "The goal '" + printable_text(goal.expr) +
                   "' cannot be measured: " + goal.why_unmeasured + ".";
  }
  const auto suppresses = [](const auto& entry) {
    return entry.second.connection != 0 && entry.second.suppressed;
  };
  if (!of_tasks) {
    finding.repair =
        "Check whether the framework takes or holds what others need, and whether the goal can be "
        "met under these faults.";
  } else if (!counts_work(goal)) {
    finding.repair =
        "Check in its output why it launches or kills tasks, and whether the goal can be met under "
        "these faults.";
  } else if (example.task != nullptr && example.task->is_alive()) {
    finding.repair =
        example.task->kill_asked
            ? "A KILL can be lost. Repeat it until the task has ended."
            : "A task that was reported lost has reappeared. Kill it or its replacement.";
  } else {
    finding.repair =
        "Replace each task that ends too early, whatever its terminal state. Replace it only once, "
        "even if its update arrives twice.";
    if (std::ranges::any_of(observations.frameworks, suppresses)) {
      finding.repair += " Its offers are suppressed: call REVIVE when there is work.";
    }
    const auto names_tasks = [](const auto& entry) { return entry.second.asked_by_name != Time{}; };
    if (std::ranges::none_of(observations.frameworks, names_tasks)) {
      finding.repair +=
          " It may still count a task whose ACCEPT has failed: name your tasks in RECONCILE.";
    }
    if (observations.started > observations.began)
      finding.repair += " After a restart, count the tasks that RECONCILE finds.";
    if (observations.real_executors && !observations.ended())
      finding.repair += " If its tasks are still working, raise --settle.";
    if (observations.in_review() && !observations.ended()) {
      finding.repair +=
          " If it has declined offers with a filter, call REVIVE. If it waits longer on purpose, "
          "raise --settle.";
    }
  }
  return finding;
}

Finding missed_sla(const Observations& observations, const GoalResult& goal) {
  Finding finding = missed_goal(observations, goal);
  finding.repair =
      "Replace tasks sooner, or check whether the goal can be met under these faults. Outages are "
      "in simulated time, so --speed multiplies the framework's own delays.";
  if (!goal.why_unmeasured.empty())
    finding.repair = "Keep the framework running for the whole duration.";
  return finding;
}

Finding revives_once(const Observations& observations, const GoalResult& goal) {
  Finding finding = finding_for_example(kRevivesOnce, observations, {});
  finding.warning = true;
  finding.what = "A REVIVE was lost, and the goal '" + printable_text(goal.expr) +
                 "' stayed missed until the stream was ended.";
  finding.repair = "Repeat REVIVE every few seconds while work is waiting and no offer arrives.";
  return finding;
}

Finding killed_healthy(const Observations& observations, const Example& example) {
  Finding finding = finding_for_example("kills-after-subscribing", observations, example);
  finding.warning = true;
  finding.what = "The goals were met, but the framework killed task '" + finding.task +
                 "' right after it subscribed again.";
  finding.repair =
      "Unless that is intended, keep the tasks across subscriptions, and let RECONCILE confirm "
      "them.";
  return finding;
}

Finding no_checkpoint(const Observations& observations) {
  Finding finding = finding_for_example("does-not-checkpoint", observations, {});
  finding.warning = true;
  finding.what =
      "The framework keeps tasks running, but they end whenever their agent process restarts, as "
      "it does in each upgrade.";
  finding.repair = "Set `checkpoint` in the FrameworkInfo of its first subscription.";
  return finding;
}

void blame_refusals(const Observations& observations, Finding& finding) {
  const bool is_invalid = observations.refusal_status == 400;
  if (!is_invalid || observations.refusal.at < observations.call_taken || observations.ended())
    return;
  finding.repair = "Correct its calls, which have no effect because " + observations.refusal.text;
}

Finding gave_up(const Observations& observations) {
  Finding finding =
      finding_for_example("ends-with-failure", observations, cause_of_crash(observations));
  finding.warning = observations.had_setback;
  finding.what = "The command called TEARDOWN, and ended with status " +
                 std::to_string(observations.exit_status) + ".";
  finding.repair =
      "That is fine if a task failed, or if the framework gave up on purpose. But some drivers "
      "also call TEARDOWN after an exception, which kills all tasks.";
  if (!finding.warning) {
    finding.repair =
        "No fault had struck, and no task had failed. Look for the cause in its output: some "
        "drivers call TEARDOWN after an exception.";
  }
  return finding;
}

Finding expires(const Observations& observations, const FrameworkRecord& framework) {
  Finding finding = finding_for_example("ends-with-stream", observations, {});
  finding.warning = true;
  finding.what = "The framework has a failover_timeout of " + to_text(framework.failover_timeout) +
                 ", so the master removes it and its tasks when it loses its stream" +
                 (framework.failover_timeout == Duration{} ? "." : " for longer.");
  finding.repair =
      "If that is intended, do nothing: such a removal is not a failure. Otherwise set a "
      "failover_timeout that outlasts a lost connection, and subscribe without an id if the "
      "framework has been removed.";
  return finding;
}

Finding held_offer(const Observations& observations, const FrameworkRecord::HeldOffer& offer) {
  Finding finding = finding_for_rule("holds-offers");
  finding.warning = true;
  finding.what = "The framework has not answered an offer for more than " +
                 to_text(observations.reaction_time_max()) + ".";
  finding.story = {
      story_line(observations,
                 {offer.since, "the framework is offered " + printable_text(offer.host.view())}),
      story_line(observations,
                 {observations.deadline,
                  "it still holds the offer, so no other framework gets these resources"})};
  finding.repair =
      "DECLINE each offer that you do not use, and call SUPPRESS while there is nothing to launch.";
  return finding;
}

Finding repeated_calls(const Observations& observations, std::string_view calls,
                       const CallBurst& burst, Time now) {
  Finding finding = finding_for_rule("no-backoff");
  finding.warning = true;
  finding.count = burst.calls;
  finding.what = "The framework made " + std::to_string(burst.calls) + " " + std::string(calls) +
                 " within " + to_text(observations.elapsed() - burst.since) + ".";
  finding.story = story_until(observations, now);
  finding.repair =
      "Wait before you repeat a call: for example, a second at first, and longer each time.";
  return finding;
}

Finding reused_task_id(const Observations& observations, const Example& example, Time now) {
  Finding finding = finding_for_example("reuses-task-ids", observations, example);
  finding.warning = true;
  finding.what = "The framework launched more than one task with the id '" + finding.task + "'.";
  finding.story.back() = story_line(observations, {now, "the framework launches this id again"});
  finding.repair =
      "Give each attempt a new id, such as the name and a random suffix. Otherwise a late update "
      "for the old task looks like an update for the new one.";
  return finding;
}

}  // namespace meseta::harness::finding_text
