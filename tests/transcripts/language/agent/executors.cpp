#include "tests/transcripts/language/agent/agent_subject.hpp"

namespace meseta::transcript {

ExecutorUpdate AgentSubject::update(const std::string& task, Words& words) {
  const TaskState state = parse_state(words.next("the task's state"));
  const std::uint32_t number = ++said_by_executors_;
  const std::string name = words.option("uuid").value_or("x" + std::to_string(number));
  const auto reason = words.option("reason");
  const std::string much(words.number_option("bytes").value_or(0), '.');
  if (!names_.uuids.find(name)) names_.uuids.bind(name, {7, number});
  return {.task = Text(task),
          .timestamp = stage_.now(),
          .state = state,
          .reason = reason ? parse_reason(*reason) : StatusReason::None,
          .details = make_ref(StatusDetails{.data = Text(words.option("data").value_or(much)),
                                            .known = Text(words.option("healthy").value_or("")),
                                            .said = names_.uuids.get(name)})};
}

SessionId AgentSubject::session_of(const std::string& executor) const {
  const auto found = executors_.find(executor);
  if (found == executors_.end()) throw Complaint{"'" + executor + "' is not connected"};
  return found->second;
}

void AgentSubject::executor_subscribes(Words& words) {
  SubscribeExecutor message{.framework = framework_id(words.next("its framework"))};
  const std::string name = words.next("the executor");
  message.executor = Text(name);
  for (std::string key = words.next_key(); !key.empty(); key = words.next_key()) {
    const std::string task = *words.option(key);
    if (key == "task") {
      message.tasks.emplace_back(task);
    } else if (key == "update") {
      message.updates.push_back(update(task, words));
    } else {
      throw Complaint{"there is no '" + key + "=' here"};
    }
  }
  words.finish();
  executors_[name] = new_session(name);
  hear(executors_[name], std::move(message));
}

void AgentSubject::executor_update(Words& words) {
  const SessionId session = session_of(words.next("the executor"));
  const std::string task = words.next("the task");
  ExecutorUpdate message = update(task, words);
  words.finish();
  hear(session, std::move(message));
}

void AgentSubject::executor_closed(Words& words) {
  const std::string name = words.next("the executor");
  words.finish();
  const SessionId session = session_of(name);
  executors_.erase(name);
  report(SessionClosed{{}, session});
}

void AgentSubject::executor_started(Words& words) {
  const FrameworkId framework = framework_id(words.next("its framework"));
  const std::string name = words.next("the executor");
  words.finish();
  report(TaskStarted{framework, Text("/" + name)});
}

void AgentSubject::executor_ended(Words& words) {
  const FrameworkId framework = framework_id(words.next("its framework"));
  const std::string name = words.next("the executor");
  const bool unknown = words.flag("unknown");
  const auto status = words.number_option("status");
  words.finish();
  report(TaskEnded{.framework = framework,
                   .task = Text("/" + name),
                   .state = unknown ? TaskState::Gone : TaskState::Finished,
                   .status = static_cast<std::int32_t>(status.value_or(0))});
}

void AgentSubject::executor_message(Words& words) {
  const SessionId session = session_of(words.next("the executor"));
  const Text data(words.next("what it says"));
  words.finish();
  hear(session, MessageToFramework{.data = data});
}

void AgentSubject::message_to(Words& words) {
  const FrameworkId framework = framework_id(words.next("the framework"));
  const Text name(words.next("its executor"));
  const Text data(words.next("what it says"));
  words.finish();
  hear_leader(MessageToExecutor{framework, agent_->id(), name, data});
}

void AgentSubject::shutdown_executor(Words& words) {
  const FrameworkId framework = framework_id(words.next("the framework"));
  const Text name(words.next("its executor"));
  words.finish();
  hear_leader(ShutdownExecutor{framework, agent_->id(), name});
}

}  // namespace meseta::transcript
