#include "tests/transcripts/language/agent/agent_subject.hpp"

namespace meseta::transcript {

std::span<const Command<AgentSubject>> AgentSubject::commands() {
  using S = AgentSubject;
  static constexpr Command<S> kCommands[] = {
      {"boot [TOTAL]", &S::boot, "the process begins, with what its store holds; TOTAL at first"},

      {"registered AGENT [cluster=N]", &S::registered, "the master admits it under this id"},
      {"refused [REASON]", &S::refused, "the master is one of another cluster"},
      {"shutdown [REASON] [gone]", &S::shutdown,
       "the master wants it to end and to come anew, or never again"},
      {"run-task FRAMEWORK TASK RESOURCES [agent=AGENT] [grace=TIME] [completion=TIME] "
       "[check=KIND:DELAY:INTERVAL] [health=KIND:DELAY:INTERVAL:GRACE:FAILURES] "
       "[executor=NAME [custom] RESOURCES [new]] [checkpoint] "
       "[owner=NAME]",
       &S::run_task, "the master wants a task run; new: with an executor that is to be started"},
      {"run-group FRAMEWORK executor=NAME [custom] RESOURCES [new] [checkpoint] "
       "[task=NAME RESOURCES]...",
       &S::run_group, "all of these, or none"},
      {"kill-task TASK [grace=TIME]", &S::kill_task, "the master wants it ended"},
      {"missed FRAMEWORK TASK RESOURCES", &S::missed, "the master thought that it had this task"},
      {"drain [over] [grace=TIME] [spared=FRAMEWORK]", &S::drain,
       "the master wants all tasks ended, or no more"},
      {"shutdown-framework FRAMEWORK", &S::shutdown_framework, "the framework is over"},
      {"ack TASK [uuid=UUID]", &S::ack, "the last update sent of it, or another, is acknowledged"},

      {"apply FRAMEWORK.ID|FRAMEWORK FROM TO", &S::apply,
       "the master wants these of its resources to become those"},
      {"apply-again OPERATION", &S::apply_again, "it says so once more; o1 is the first operation"},
      {"ack-operation OPERATION", &S::ack_operation, "its outcome is acknowledged"},

      {"started TASK", &S::started, "the launcher says that it runs"},
      {"ended TASK STATE [reason=REASON] [message=TEXT]", &S::ended,
       "the launcher says that it is over, or never began"},
      {"checked TASK [health] VALUE|none", &S::checked, "the launcher says what came of a check"},

      {"executor-started FRAMEWORK NAME", &S::executor_started,
       "the launcher says that its process runs"},
      {"executor-subscribes FRAMEWORK NAME [task=NAME]... [update=TASK STATE UUID]...",
       &S::executor_subscribes, "a custom one registers, with what was not acknowledged"},
      {"executor-update NAME TASK STATE [uuid=UUID] [reason=REASON] [data=TEXT] "
       "[healthy=TEXT]",
       &S::executor_update, "it says how a task fares"},
      {"executor-closed NAME", &S::executor_closed, "its session is lost"},
      {"executor-ended FRAMEWORK NAME [unknown] [status=N]", &S::executor_ended,
       "the launcher says that its process is over; unknown: that there was none"},
      {"executor-message NAME TEXT", &S::executor_message, "it has something for its framework"},
      {"message-to FRAMEWORK NAME TEXT", &S::message_to, "and the framework for it"},
      {"shutdown-executor FRAMEWORK NAME", &S::shutdown_executor, "the framework wants it ended"},

      {"state", &S::state, "what the agent shows to those who watch"},
  };
  return kCommands;
}

bool AgentSubject::run_role(Words& words) { return run_from(commands(), *this, words); }

std::string AgentSubject::role_manual() const { return manual_of(commands()); }

void AgentSubject::run(Words& words) {
  if (!agent_ && words.name() != "boot") throw Complaint{"an agent begins with `boot TOTAL`"};
  LinkSubject::run(words);
}

void AgentSubject::learn(const Want& want) {
  LinkSubject::learn(want);
  if (!want.body.is<Update>()) return;
  const StatusUpdate& status = want.body.as<Update>().status;
  tasks_[status.task.str()].uuid = status.uuid;
}

std::string AgentSubject::alarm(std::uint32_t kind, std::uint64_t) {
  constexpr const char* kKinds[] = {"link", "retry", "executor", "deadline", "check", "health"};
  return kKinds[kind];
}

const AgentSubject::KnownTask& AgentSubject::task(const std::string& name) const {
  const auto found = tasks_.find(name);
  if (found == tasks_.end()) throw Complaint{"no task '" + name + "' was ever to be run"};
  return found->second;
}

}  // namespace meseta::transcript
