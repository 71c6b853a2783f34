// AgentSubject is an agent with a master and a launcher that the transcript controls.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "engine/agent/agent.hpp"
#include "tests/transcripts/language/link_subject.hpp"

namespace meseta::transcript {

class AgentSubject final : public LinkSubject {
 protected:
  bool run_role(Words& words) override;
  [[nodiscard]] std::string role_manual() const override;
  void learn(const Want& want) override;
  [[nodiscard]] std::string alarm(std::uint32_t kind, std::uint64_t owner) override;

 private:
  struct KnownTask {
    FrameworkId framework;
    Uuid uuid;  // The latest update's.
  };

  static std::span<const Command<AgentSubject>> commands();

  // process.cpp
  void boot(Words& words);
  void state(Words& words);

  // leader.cpp
  void registered(Words& words);
  void refused(Words& words);
  void shutdown(Words& words);
  void run_task(Words& words);
  void run_group(Words& words);
  void kill_task(Words& words);
  void missed(Words& words);
  void drain(Words& words);
  void shutdown_framework(Words& words);
  void ack(Words& words);

  void apply(Words& words);
  void apply_again(Words& words);
  void ack_operation(Words& words);
  [[nodiscard]] const ApplyOperation& operation(Words& words) const;

  // launcher.cpp
  void started(Words& words);
  void ended(Words& words);
  void checked(Words& words);

  // executors.cpp
  void executor_subscribes(Words& words);
  void executor_update(Words& words);
  void executor_closed(Words& words);
  void executor_started(Words& words);
  void executor_ended(Words& words);
  void executor_message(Words& words);
  void message_to(Words& words);
  void shutdown_executor(Words& words);
  [[nodiscard]] ExecutorUpdate update(const std::string& task, Words& words);
  [[nodiscard]] SessionId session_of(const std::string& executor) const;

  void run(Words& words) override;
  [[nodiscard]] const KnownTask& task(const std::string& name) const;

  std::unique_ptr<Agent> agent_;
  std::uint32_t incarnation_ = 0;
  Ref<AgentInfo> info_;
  std::map<std::string, KnownTask> tasks_;
  std::map<std::string, ApplyOperation> operations_;  // o1, o2, ...
  std::map<std::string, SessionId> executors_;        // The connected ones.
  std::uint32_t said_by_executors_ = 0;
};

}  // namespace meseta::transcript
