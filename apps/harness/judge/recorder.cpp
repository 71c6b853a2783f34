#include "harness/judge/recorder.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "api/error_texts.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/event/scheduler_events.hpp"
#include "harness/judge/finding_text.hpp"
#include "harness/judge/story.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kJudgedFrameworksMax = 10'000;
constexpr std::size_t kRefusedTasksMax = 16;
constexpr std::size_t kTimelineLinesMax = 8;
constexpr std::size_t kFaultLinesMax = 1'000;
constexpr std::size_t kHostLinesMax = 16;
constexpr std::uint64_t kBurstCalls = 30;
constexpr Duration kBurstSpan = seconds(2);

template <class Map, class Key>
auto* entry_in(Map& map, const Key& key) {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : &found->second;
}

}  // namespace

FrameworkRecord* Recorder::find(FrameworkId id) {
  return observations_.overflow.empty() ? entry_in(observations_.frameworks, id) : nullptr;
}

TaskRecord& Recorder::record_of(FrameworkRecord& framework, const Text& id) {
  if (TaskRecord* const known = entry_in(framework.tasks, id)) return *known;
  forget_settled();
  ++observations_.records;
  return framework.tasks[id];
}

// Removes the records of tasks and operations that need no more judging. This scans all records, so
// it runs only after their number has grown by a fifth of records_max.
void Recorder::forget_settled() {
  if (observations_.records < observations_.records_kept + observations_.records_max / 5) return;
  for (auto& [id, framework] : observations_.frameworks) {
    observations_.records -= std::erase_if(framework.tasks, [](const auto& entry) {
      return !entry.second.is_alive() && !entry.second.is_awaited() && !entry.second.receipt.due();
    });
    observations_.records -=
        std::erase_if(framework.operations, [](const auto& entry) { return !entry.second.due(); });
  }
  observations_.records_kept = observations_.records;
  if (observations_.records > observations_.records_max)
    observations_.overflow = with_separators(observations_.records_max) + " open tasks";
}

void Recorder::note_view(TaskRecord& task, TaskRecord::View before) {
  if (task.view() == before) return;
  observations_.changed = now_;
  task.wrong_since = now_;
  task.was_believed_lost = task.was_believed_lost || task.view() == TaskRecord::View::BelievedLost;
}

void Recorder::note_timeline(std::string text) {
  observations_.timeline.add({now_, std::move(text)}, kTimelineLinesMax);
}

void Recorder::note_injection() {
  observations_.had_setback = true;
  observations_.faulted = observations_.has_faults;
}

void Recorder::note_fault(std::string_view what, std::string_view hostname) {
  note_injection();
  StoryLine line{now_, printable_text(what)};
  if (hostname.empty()) return observations_.faults.add(std::move(line), kFaultLinesMax);
  observations_.faults_by_host[Text(hostname)].add(std::move(line), kHostLinesMax);
}

void Recorder::note_repetition(std::string_view calls, Digest of) {
  if (observations_.repetition) return;
  CallBurst& burst = observations_.bursts[calls];
  const Duration elapsed = observations_.elapsed();
  if (burst.calls == 0 || burst.digest != of || elapsed > burst.since + kBurstSpan)
    burst = {.digest = of, .since = elapsed};
  // A framework may respond to each status update with one call, even if many updates arrive at
  // once. Such calls do not count toward a burst.
  if (observations_.excused_calls > 0 &&
      now_ < observations_.prompted_at + observations_.reaction_time_max()) {
    --observations_.excused_calls;
  } else if (++burst.calls == kBurstCalls) {
    observations_.repetition = finding_text::repeated_calls(observations_, calls, burst, now_);
  }
}

void Recorder::note_refusal(unsigned status, std::string_view why) {
  if (why.ends_with('\n')) why.remove_suffix(1);
  observations_.refusal_status = status;
  observations_.refusal = {
      now_, "a call is refused with " + std::to_string(status) + ": " + printable_text(why)};
  if (observations_.excused_refusals == 0) return note_repetition("calls that were refused", {});
  --observations_.excused_refusals;
}

void Recorder::note_refused_call(const Connection& from, const Body& call) {
  FrameworkRecord* const framework = find(from.framework);
  if (framework == nullptr || !call.is<Accept>()) return;
  for_each_task(call.as<Accept>().operations, [&](const Ref<TaskInfo>& info) {
    ++observations_.figures.launched;
    if (!info || framework->refused.size() == kRefusedTasksMax) return;
    framework->refused[info->name] = {
        .launched = now_, .launch_refused = true, .wrong_since = now_};
  });
}

void Recorder::note_call(const Connection& from, const Body& call, bool lost) {
  if (lost) note_injection();
  if (call.is<Subscribe>()) {
    observations_.attempted = now_;
    observations_.attempts[from.number] = {call.as<Subscribe>().framework,
                                           call.as<Subscribe>().info};
    if (observations_.attempts.size() > kJudgedFrameworksMax)
      observations_.attempts.erase(observations_.attempts.begin());
    return note_repetition("identical SUBSCRIBE calls", call.digest());
  }
  FrameworkRecord* const framework = find(from.framework);
  if (framework == nullptr) return;
  observations_.call_taken = now_;
  framework->lost_message = framework->lost_message || (lost && !call.is<Revive>());
  if (call.is<Accept>()) {
    note_launches(*framework, from, call.as<Accept>(), lost);
  } else if (call.is<Decline>()) {
    note_declines(*framework, call.as<Decline>().offers);
  } else if (call.is<Ack>()) {
    const Ack& ack = call.as<Ack>();
    if (auto* const task = entry_in(framework->tasks, ack.task))
      note_receipt(*framework, task->receipt, ack.uuid, ack.agent);
  } else if (call.is<OperationAck>()) {
    const auto& ack = call.as<OperationAck>();
    if (auto* const receipt = entry_in(framework->operations, ack.operation))
      note_receipt(*framework, *receipt, ack.uuid, ack.agent);
  } else if (call.is<Reconcile>()) {
    note_reconcile(*framework, call.as<Reconcile>());
    note_repetition("identical RECONCILE calls", call.digest());
  } else if (call.is<Kill>()) {
    note_kill(*framework, call.as<Kill>().task, lost);
    note_repetition("identical KILL calls", call.digest());
  } else if (call.is<Revive>()) {
    framework->suppressed = false;
    framework->lost_revive = lost;
    note_repetition("identical REVIVE calls", call.digest());
  } else if (call.is<Suppress>()) {
    framework->suppressed = true;
  } else if (call.is<Teardown>()) {
    note_teardown(*framework);
  }
}

void Recorder::note_kill(FrameworkRecord& framework, const Text& id, bool lost) {
  TaskRecord* const task = entry_in(framework.tasks, id);
  if (task == nullptr) return;
  const bool was_wanted = task->is_alive() && task->launched != Time{} &&
                          task->launched < observations_.stream_ended && !task->kill_asked &&
                          !task->was_believed_lost;
  task->kill_asked = true;
  task->kill_arrived = task->kill_arrived || !lost;
  task->note({now_, lost ? TaskNote::What::KillLost : TaskNote::What::Killed});
  const bool follows_subscription =
      !framework.stream_kept && framework.resubscribed != Time{} &&
      now_ < framework.resubscribed + observations_.reaction_time_max();
  if (was_wanted && follows_subscription && observations_.was_in_order && !observations_.churn)
    observations_.churn = finding_text::killed_healthy(observations_, {&framework, id, task});
}

void Recorder::note_teardown(FrameworkRecord& framework) {
  const auto is_awaited = [](const auto& entry) { return entry.second.is_awaited(); };
  observations_.quit_early =
      observations_.faulted &&
      (!observations_.succeeded || std::ranges::any_of(framework.tasks, is_awaited));
  // Drivers also call TEARDOWN after the error that the framework was removed. Such a call does not
  // count as a deliberate teardown.
  framework.torn_down = framework.torn_down || !framework.expired();
  note_timeline("the framework calls TEARDOWN");
}

void Recorder::note_declines(FrameworkRecord& framework, const std::vector<OfferId>& offers) {
  const auto size = [](const Resources& one) { return std::pair(one.cpus(), one.mem()); };
  for (const OfferId id : offers) {
    const auto offer = framework.offers.extract(id);
    if (!offer) continue;
    const Resources& resources = offer.mapped().resources;
    if (observations_.declined++ == 0 || size(resources) > size(observations_.largest_declined))
      observations_.largest_declined = resources;
  }
}

void Recorder::note_launches(FrameworkRecord& framework, const Connection& from, const Accept& call,
                             bool lost) {
  const auto launches_nothing = [](const Operation& one) {
    const auto* const launch = std::get_if<Operation::Launch>(&one.content);
    return launch != nullptr && launch->tasks.empty();
  };
  if (std::ranges::all_of(call.operations, launches_nothing))
    return note_declines(framework, call.offers);
  Text host;
  for (const OfferId id : call.offers) {
    if (auto offer = framework.offers.extract(id)) host = offer.mapped().host;
  }
  for_each_task(call.operations, [&](const Ref<TaskInfo>& info) {
    if (!info) return;
    framework.refused.erase(info->name);
    TaskRecord& task = record_of(framework, info->name);
    if (task.launched != Time{} && observations_.reuse) {
      ++observations_.reuse->count;
    } else if (task.launched != Time{}) {
      observations_.reuse =
          finding_text::reused_task_id(observations_, {&framework, info->name, &task}, now_);
    }
    task = {.host = host,
            .launched = now_,
            .launch_lost = lost,
            .launch_unconnected = from.number == 0,
            .wrong_since = now_,
            .copies = std::move(task.copies),
            .receipt = task.receipt};
    framework.launched = now_;
    observations_.changed = now_;
    ++observations_.figures.launched;
  });
}

void Recorder::note_reconcile(FrameworkRecord& framework, const Reconcile& call) {
  if (call.tasks.empty() && framework.asked_for_all < framework.subscribed) {
    note_timeline("the framework calls RECONCILE with an empty list");
  }
  (call.tasks.empty() ? framework.asked_for_all : framework.asked_by_name) = now_;
  for (const Reconcile::Claim& claim : call.tasks) {
    framework.refused.erase(claim.task);
    if (auto* const task = entry_in(framework.tasks, claim.task)) {
      task->asked_at = now_;
      task->note({now_, TaskNote::What::Reconciled});
    }
  }
}

void Recorder::note_receipt(FrameworkRecord& framework, Receipt& receipt, Uuid uuid,
                            AgentId agent) {
  if (!receipt.acknowledge(uuid, agent, now_)) return;
  framework.acknowledged = now_;
  framework.acknowledged_up_to = std::max(framework.acknowledged_up_to, receipt.due_since);
}

void Recorder::note_event(const Connection& to, const Body& event, bool lost) {
  if (event.is<Subscribed>()) return note_subscription(to, event.as<Subscribed>().framework, lost);
  if (event.is<FrameworkError>() && !lost)
    return note_error(to, event.as<FrameworkError>().message.view());
  FrameworkRecord* const framework = find(to.framework);
  if (framework == nullptr) return;
  // The master considers a lost offer outstanding until the framework subscribes again.
  if (lost && event.is<Offers>() && to.number == framework->connection)
    framework->lost_message = true;
  // An event also counts as lost if the framework has replaced this stream, or never received its
  // SUBSCRIBED event, because the framework does not read such a stream.
  lost = lost || to.number != framework->connection;
  if (!lost && !event.is<UpdateForward>())
    observations_.last_event = {
        now_, std::string("the framework gets the event '") + kind_name(event.kind()) + "'"};
  if (event.is<UpdateForward>()) {
    note_update(*framework, event.as<UpdateForward>().status, lost);
  } else if (event.is<Rescind>()) {
    for (const OfferId offer : event.as<Rescind>().offers) framework->offers.erase(offer);
  } else if (event.is<Offers>() && !lost) {
    for (const Offer& offer : event.as<Offers>().offers) {
      framework->offers[offer.id] = {now_, offer.info ? offer.info->hostname : Text(),
                                     offer.resources};
      ++observations_.offered;
    }
    observations_.excused_refusals = framework->offers.size();
  } else if (event.is<OperationUpdateForward>() && !lost) {
    const OperationStatus& status = event.as<OperationUpdateForward>().status;
    if (!status.uuid.valid()) return;
    forget_settled();
    const auto [entry, added] = framework->operations.try_emplace(status.operation);
    if (added) ++observations_.records;
    entry->second.deliver(status.uuid, status.agent, to_string(status.state), framework->subscribed,
                          now_);
  }
}

void Recorder::note_subscription(const Connection& to, FrameworkId id, bool lost) {
  if (observations_.frameworks.size() == kJudgedFrameworksMax &&
      !observations_.frameworks.contains(id)) {
    observations_.overflow = with_separators(kJudgedFrameworksMax) + " frameworks";
    return;
  }
  FrameworkRecord& framework = observations_.frameworks[id];
  if (framework.created == Time{}) framework.created = now_;
  const Observations::Attempt* const attempt = entry_in(observations_.attempts, to.number);
  const Ref<FrameworkInfo> info = attempt != nullptr ? attempt->info : nullptr;
  framework.id = printable_text(known_as(id, info));
  if (info) {
    framework.failover_timeout = info->failover_timeout;
    framework.checkpoint = info->checkpoint;
  }
  framework.offers.clear();
  // The master also answers UPDATE_FRAMEWORK with SUBSCRIBED, but that is not a new subscription.
  if (lost || (framework.connection == to.number && !to.v0)) return;
  const bool first = framework.subscribed == Time{};
  if (first) ++observations_.figures.frameworks;
  note_timeline(first ? "the framework subscribes, and gets the id " + framework.id
                      : "the framework subscribes again");
  framework.connection = to.number;
  framework.v0 = to.v0;
  framework.subscribed = now_;
  framework.torn_down = framework.removed = framework.suppressed = observations_.quit_early = false;
  framework.lost_message = framework.lost_revive = false;
  const bool is_awaited = observations_.stream_ended != Time{} || observations_.in_review();
  if (is_awaited && framework.resubscribed == Time{}) framework.resubscribed = now_;
}

void Recorder::note_error(const Connection& to, std::string_view message) {
  const Observations::Attempt* const attempt = entry_in(observations_.attempts, to.number);
  FrameworkRecord* const framework =
      find(to.framework.valid() || attempt == nullptr ? to.framework : attempt->framework);
  const ErrorKind kind = api::classify_error(message);
  // When a framework subscribes again, the master sends an error on the old stream. That error is
  // expected, so ignore it.
  if (attempt != nullptr && to.number < observations_.attempts.rbegin()->first &&
      kind == ErrorKind::Replaced)
    return;
  observations_.error = {now_, printable_text(message)};
  note_timeline("the framework gets the error '" + observations_.error.text + "'");
  if (framework != nullptr && kind == ErrorKind::NotFound) framework->removed = true;
}

void Recorder::note_update(FrameworkRecord& framework, const StatusUpdate& status, bool lost) {
  if (!status.uuid.valid() && !framework.tasks.contains(status.task)) return;
  TaskRecord& task = record_of(framework, status.task);
  if (lost) return task.note({now_, TaskNote::What::UpdateLost, status.state});
  if (task.reported == status.state) {
    if (is_terminal(status.state)) observations_.repeated = {status.framework, status.task};
  } else {
    if (now_ > observations_.prompted_at + kBurstSpan) observations_.excused_calls = 0;
    ++observations_.excused_calls;
    observations_.prompted_at = now_;
    if (is_terminal(status.state)) {
      observations_.succeeded = status.state == TaskState::Finished;
      observations_.had_setback = observations_.had_setback || !observations_.succeeded;
    }
  }
  if (status.state == TaskState::Error && !observations_.invalid)
    observations_.invalid = printable_text(status.message.view());
  const TaskRecord::View before = task.view();
  task.set_reported(status.state, now_);
  note_view(task, before);
  if (!status.uuid.valid()) return;

  task.receipt.deliver(status.uuid, status.agent, to_string(status.state), framework.subscribed,
                       now_);
}

void Recorder::note_end(const Connection& connection) {
  observations_.attempts.erase(connection.number);
  FrameworkRecord* const framework = find(connection.framework);
  if (framework == nullptr || framework->connection != connection.number) return;
  framework->connection = 0;
  framework->disconnected = now_;
  framework->was_cut_off = connection.was_cut_off;
  framework->offers.clear();
}

void Recorder::note_real_state(const FrameworkObserver::Task& which, TaskState state) {
  FrameworkRecord* const framework = find(which.framework);
  if (framework == nullptr) return;
  TaskRecord& task = record_of(*framework, which.id);
  const TaskRecord::View before = task.view();
  ExternalFigures& figures = observations_.figures;
  const Text host(which.hostname);
  if (task.host.empty()) task.host = host;
  auto copy = std::ranges::find(task.copies, host, &TaskRecord::Copy::host);
  if (copy == task.copies.end()) copy = task.copies.insert(copy, TaskRecord::Copy{host});
  if (state == TaskState::Running && !std::exchange(copy->running, true)) {
    figures.running_max = std::max(figures.running_max, ++figures.running);
  } else if (is_terminal(state)) {
    if (copy->running) --figures.running;
    if (state == TaskState::Finished) ++figures.finished;
    if (state == TaskState::Failed) ++figures.failed;
    if (state == TaskState::Killed) ++figures.killed;
    if (state == TaskState::Lost) ++figures.lost;
    task.copies.erase(copy);
    task.end = state;
    task.note({now_, TaskNote::What::StateChanged, state});
  }
  observations_.changed = now_;
  note_view(task, before);
}

}  // namespace meseta::harness
