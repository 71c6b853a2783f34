#include "backends/sim/checkers/update_checker.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/base/probe.hpp"
#include "model/workload/load.hpp"

namespace meseta {

namespace {

std::string name_of(const TaskId& task) {
  return "task " + task.name.str() + " of framework " + to_string(task.framework);
}

std::string text(TaskState state) { return std::string(to_string(state)); }

}  // namespace

bool UpdateChecker::is_repeat(const Stream* stream, TaskState state) {
  if (stream == nullptr || stream->updates.empty()) return false;
  const SentUpdate& sent = stream->updates[stream->latest];
  return sent.acknowledged && sent.state == state;
}

UpdateChecker::Stream* UpdateChecker::find(Task& task, AgentId agent) {
  const auto stream = std::find_if(task.streams.begin(), task.streams.end(),
                                   [agent](const Stream& one) { return one.agent == agent; });
  return stream == task.streams.end() ? nullptr : &*stream;
}

UpdateChecker::SentUpdate* UpdateChecker::find(Stream* stream, const Uuid& uuid) {
  if (stream == nullptr) return nullptr;
  const auto sent = std::find_if(stream->updates.begin(), stream->updates.end(),
                                 [&](const SentUpdate& one) { return one.uuid == uuid; });
  return sent == stream->updates.end() ? nullptr : &*sent;
}

UpdateChecker::Stream& UpdateChecker::stream_of(Task& task, AgentId agent) {
  Stream* const begun = find(task, agent);
  return begun != nullptr ? *begun : task.streams.emplace_back(Stream{.agent = agent});
}

void UpdateChecker::on_sent(const StatusUpdate& status, NodeId process, Time now) {
  const TaskId task{status.framework, status.task};
  processes_[process].agent = status.agent;
  Stream& stream = stream_of(tasks_[task], status.agent);
  const bool another = stream.process != process;
  stream.process = process;
  const SentUpdate* const known = find(&stream, status.uuid);
  if (known == nullptr) {
    if (another && !stream.checkpointed) {
      PROBE("checker: an agent's next process reports a task");
      // The updates of the agent's previous process may still arrive, but are not required to.
      for (SentUpdate& one : stream.updates) one.received = true;
    }
    stream.latest = stream.updates.size();
    stream.updates.push_back({status.uuid, status.state});
    return;
  }
  const auto place = static_cast<std::size_t>(known - stream.updates.data());
  if (!another && place < stream.latest) {
    violated(now, process,
             "updates: the agent sent " + text(status.state) + " for " + name_of(task) +
                 " again after it was acknowledged");
  }
  stream.latest = place;
}

void UpdateChecker::on_received(const StatusUpdate& status, NodeId process, Time now) {
  const TaskId id{status.framework, status.task};
  Task& task = tasks_[id];
  if (status.uuid.valid()) {
    Stream* const stream = find(task, status.agent);
    SentUpdate* const sent = find(stream, status.uuid);
    if (sent == nullptr) {
      return violated(now, process,
                      "updates: the framework got " + text(status.state) + " for " + name_of(id) +
                          ", but no agent sent it");
    }
    const SentUpdate* const missed = std::find_if(
        stream->updates.data(), sent, [](const SentUpdate& one) { return !one.received; });
    if (missed != sent) {
      violated(now, process,
               "updates: the framework got " + text(status.state) + " for " + name_of(id) +
                   " before " + text(missed->state) + ", which the agent sent first");
    }
    if (std::exchange(sent->received, true)) return;
  }
  task.known = true;
  if (!status.uuid.valid() && is_repeat(find(task, status.agent), status.state)) return;
  if (task.presumed && *task.presumed != backups_) task.end = TaskState::Staging;
  const bool unknown = !status.uuid.valid() && status.reason == StatusReason::Reconciliation &&
                       is_lost(status.state);
  if (unknown && task.end != TaskState::Staging) return;
  if (task.end != TaskState::Staging && task.end != status.state && !task.name_reused) {
    violated(now, process,
             "updates: the framework got " + text(status.state) + " for " + name_of(id) +
                 ", but the task had ended as " + text(task.end));
  }
  if (!is_terminal(status.state) || status.state == TaskState::Lost) return;
  task.end = status.state;
  task.presumed.reset();
  if (!status.uuid.valid()) task.presumed = backups_;
}

void UpdateChecker::on_ack_forward(const AckForward& ack, NodeId process, Time now) {
  const Process* const agent = processes_.find(process);
  Task* const task = tasks_.find({ack.framework, ack.task});
  if (agent == nullptr || task == nullptr) return;
  SentUpdate* const sent = find(find(*task, agent->agent), ack.uuid);
  if (sent == nullptr || sent->acknowledged) return;
  // The framework has launched another task with the same name, so it does not need the updates of
  // this task.
  if (task->name_reused || task->streams.size() > 1) {
    PROBE("checker: an update of another task with the same id is acknowledged");
    sent->received = true;
    return;
  }
  violated(now, process,
           "updates: the agent got an acknowledgement of " + text(sent->state) + " for " +
               name_of({ack.framework, ack.task}) + ", but the framework sent none");
}

void UpdateChecker::on_accept(FrameworkId framework, const Accept& call) {
  for_each_task(call.operations, [&](const Ref<TaskInfo>& info) {
    if (!info) return;
    Task& task = tasks_[{framework, info->name}];
    if (!std::exchange(task.known, true)) return;
    // The name is being reused, and updates of the earlier task with this name may still arrive.
    task.end = TaskState::Staging;
    task.name_reused = true;
  });
}

EventFilter UpdateChecker::watched() const {
  return EventFilter::heard<AckForward, Subscribed, UpdateForward>() |
         EventFilter::sent<Subscribe, Accept, Update, Ack>() |
         EventFilter::wanted(Want::Verb::Persist);
}

void UpdateChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (body.is<AckForward>()) on_ack_forward(body.as<AckForward>(), what.target, now);
  if (body.is<Subscribed>()) {
    processes_[what.target].framework = body.as<Subscribed>().framework;
  } else if (body.is<UpdateForward>()) {
    const StatusUpdate& status = body.as<UpdateForward>().status;
    Process& framework = processes_[what.target];
    if (framework.session == what.event.session) {
      framework.framework = status.framework;
      on_received(status, what.target, now);
    }
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Persist) {
      if (const auto* updated = std::get_if<TaskUpdated>(&*want.record)) {
        const StatusUpdate& status = updated->status;
        Stream& stream = stream_of(tasks_[{status.framework, status.task}], status.agent);
        if (!std::exchange(stream.checkpointed, true) && stream.process != what.target) {
          // These updates belong to an earlier task with the same name that was not checkpointed,
          // so they need not arrive.
          for (SentUpdate& one : stream.updates) one.received = true;
        }
      }
    }
    if (want.verb != Want::Verb::Send) continue;
    const Body& sent = want.body;
    if (sent.is<Subscribe>()) processes_[what.target].session = want.session;
    if (sent.is<Accept>()) on_accept(processes_[what.target].framework, sent.as<Accept>());
    if (sent.is<Update>() && sent.as<Update>().status.uuid.valid()) {
      on_sent(sent.as<Update>().status, what.target, now);
    }
    if (sent.is<Ack>()) {
      const auto& ack = sent.as<Ack>();
      Task& task = tasks_[{processes_[what.target].framework, ack.task}];
      SentUpdate* const acked_update = find(find(task, ack.agent), ack.uuid);
      if (acked_update != nullptr) acked_update->acknowledged = true;
    }
  }
}

}  // namespace meseta
