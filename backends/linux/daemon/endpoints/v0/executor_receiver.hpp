// ExecutorReceiver is `slave(N)`, the process of one agent that v0 executors write to.
//
// Their messages carry no secret. So
//
//   1. an executor must write from this computer, or from an address of its own container;
//   2. after a pid has registered for a container, other pids are refused;
//   3. an agent that requires the tokens of executors takes none.
//
// A registration that is refused gets ShutdownExecutor.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/daemon/endpoints/v0/executor_link.hpp"
#include "engine/agent/agent.hpp"

namespace meseta {

class ExecutorReceiver {
 public:
  static constexpr std::size_t kEarlyMax = 1'000;

  struct Options {
    Pid pid;
    std::string work;  // The agent's folder.
    bool tokens_required = false;
    Duration reconnect_timeout;  // From a broken link to the kill of the executor.
  };
  // The reactor must not run when this or one of the arguments is gone.
  ExecutorReceiver(const RemoteExecutor::Host& host, const Agent& agent, Messenger& messenger,
                   EventLog& log, Options options);
  ExecutorReceiver(const ExecutorReceiver&) = delete;
  ExecutorReceiver& operator=(const ExecutorReceiver&) = delete;

 private:
  // A registration from a container whose address the launcher has yet to learn.
  struct Early {
    Messenger::Incoming incoming;  // Without the body.
    api::v0::FromExecutor message;
  };

  void receive(const Messenger::Incoming& incoming);
  void enroll(const Messenger::Incoming& incoming, api::v0::FromExecutor message);
  void turn_away(const Messenger::Incoming& incoming, const std::string& why);
  [[nodiscard]] const CustomExecutor* find(const api::v0::ExecutorIds& ids) const;
  [[nodiscard]] Result<const CustomExecutor*> awaited(const api::v0::ExecutorIds& ids) const;
  [[nodiscard]] Result<void> check_origin(const Messenger::Incoming& incoming,
                                          const api::v0::ExecutorIds& ids) const;
  ExecutorLink& add(const CustomExecutor& executor, const Pid& pid, const Pid& own);
  [[nodiscard]] TaskFolder folder_of(const CustomExecutor& executor) const;

  // True: the agent is told later.
  [[nodiscard]] bool defer(const TaskEnded& ended);

  void tend_later();
  void tend();
  void recover();
  [[nodiscard]] bool is_needed(const ExecutorLink& link) const;
  [[nodiscard]] bool is_overdue(const ExecutorLink& link) const;
  void give_up(ExecutorLink& link, const std::string& why);

  RemoteExecutor::Host host_;
  const Agent& agent_;
  Messenger& messenger_;
  EventLog& log_;
  Options options_;
  std::map<Pid, std::unique_ptr<ExecutorLink>> links_;
  std::map<Pid, Early> early_;
  bool recovered_ = false;
  bool tending_ = false;
};

}  // namespace meseta
