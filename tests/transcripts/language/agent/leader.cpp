#include "tests/transcripts/language/agent/agent_subject.hpp"
#include "tests/transcripts/language/operation_words.hpp"

namespace meseta::transcript {

void AgentSubject::registered(Words& words) {
  const std::string name = words.next("the agent's id");
  const std::uint64_t cluster = words.number_option("cluster").value_or(0);
  words.finish();
  hear_leader(AgentRegistered{agent_id(name), ClusterId{static_cast<std::uint32_t>(cluster)}});
}

void AgentSubject::refused(Words& words) {
  const Text reason(words.maybe().value_or(""));
  words.finish();
  hear_leader(AgentRefused{reason});
}

void AgentSubject::shutdown(Words& words) {
  const bool gone = words.flag("gone");
  const Text reason(words.maybe().value_or(""));
  words.finish();
  hear_leader(ShutdownAgent{reason, gone});
}

void AgentSubject::missed(Words& words) {
  const FrameworkId framework = framework_id(words.next("the framework"));
  const std::string name = words.next("the task");
  TaskInfo info{.name = Text(name), .agent = agent_->id()};
  info.resources = make_ref(words.resources("what the task takes"));
  words.finish();
  tasks_[name].framework = framework;
  hear_leader(MissedTasks{{{framework, make_ref(std::move(info))}}});
}

void AgentSubject::drain(Words& words) {
  Drain message{.over = words.flag("over")};
  message.terms.grace_max = words.span_option("grace");
  if (const auto spared = words.option("spared")) message.spared = {framework_id(*spared)};
  words.finish();
  hear_leader(std::move(message));
}

void AgentSubject::run_task(Words& words) {
  const FrameworkId framework = framework_id(words.next("the framework"));
  const std::string name = words.next("the task");
  const auto other = words.option("agent");
  TaskInfo info{.name = Text(name),
                .agent = other ? agent_id(*other) : agent_->id(),
                .resources = make_ref(words.resources("what the task takes")),
                .kill_grace = words.span_option("grace").value_or(Duration{}),
                .supervision = read_supervision(words)};
  if (words.next_key() == "executor") info.executor = read_executor(words, "executor");
  const bool fresh = words.flag("new");
  const bool checkpoint = words.flag("checkpoint");
  const auto owner = words.option("owner");
  words.finish();
  tasks_[name].framework = framework;
  hear_leader(RunTask{.framework = framework,
                      .task = make_ref(std::move(info)),
                      .new_executor = fresh,
                      .checkpoint = checkpoint,
                      .owner = owner ? make_ref(FrameworkInfo{.name = Text(*owner)}) : nullptr});
}

void AgentSubject::run_group(Words& words) {
  RunTaskGroup message{.framework = framework_id(words.next("the framework"))};
  const Ref<ExecutorInfo> executor = read_executor(words, "executor");
  message.new_executor = words.flag("new");
  message.checkpoint = words.flag("checkpoint");
  for (const Operation& launch :
       read_operations(words, {.agent = agent_->id(), .executor = executor})) {
    message.tasks = std::get<Operation::Launch>(launch.content).tasks;
  }
  TaskGroup names;
  for (const Ref<TaskInfo>& task : message.tasks) names.tasks.push_back(task->name);
  const Ref<TaskGroup> group = make_ref(std::move(names));
  for (Ref<TaskInfo>& task : message.tasks) {
    TaskInfo info = *task;
    info.group = group;
    task = make_ref(std::move(info));
  }
  words.finish();
  for (const Ref<TaskInfo>& task : message.tasks) {
    tasks_[task->name.str()].framework = message.framework;
  }
  hear_leader(std::move(message));
}

void AgentSubject::kill_task(Words& words) {
  const std::string name = words.next("the task");
  const auto grace = words.span_option("grace");
  words.finish();
  hear_leader(KillTask{task(name).framework, Text(name), grace});
}

void AgentSubject::shutdown_framework(Words& words) {
  const FrameworkId framework = names_.frameworks.get(words.next("the framework"));
  words.finish();
  hear_leader(ShutdownFramework{framework});
}

void AgentSubject::apply(Words& words) {
  const std::vector<std::string> names = split(words.next("whose operation"), '.');
  const std::size_t number = operations_.size() + 1;
  ApplyOperation message{.framework = framework_id(names.front()),
                         .operation = Text(names.size() > 1 ? names[1] : ""),
                         .uuid = {1, number},
                         .from = words.resources("what there is"),
                         .to = words.resources("what it becomes")};
  words.finish();
  operations_["o" + std::to_string(number)] = message;
  hear_leader(std::move(message));
}

const ApplyOperation& AgentSubject::operation(Words& words) const {
  const std::string name = words.next("the operation");
  words.finish();
  const auto found = operations_.find(name);
  if (found == operations_.end()) throw Complaint{"there was no operation '" + name + "'"};
  return found->second;
}

void AgentSubject::apply_again(Words& words) { hear_leader(ApplyOperation(operation(words))); }

void AgentSubject::ack_operation(Words& words) {
  const ApplyOperation& known = operation(words);
  hear_leader(OperationAckForward{known.framework, known.operation, known.uuid});
}

void AgentSubject::ack(Words& words) {
  const std::string name = words.next("the task");
  const auto uuid = words.option("uuid");
  words.finish();
  const KnownTask& known = task(name);
  hear_leader(AckForward{known.framework, Text(name), uuid ? names_.uuids.get(*uuid) : known.uuid});
}

}  // namespace meseta::transcript
