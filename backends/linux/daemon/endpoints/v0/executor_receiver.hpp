// ExecutorReceiver receives the messages that v0 executors send to one agent. It is the libprocess
// process `slave(N)`.
//
// These messages carry no secret, so the following rules protect them:
//
//   1. An executor must send from this machine, or from an address of its own container.
//   2. After one pid has registered for a container, other pids are refused.
//   3. An agent that requires executor tokens accepts no v0 executors.
//
// A refused registration is answered with ShutdownExecutor.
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
    std::string work;  // The agent's work folder.
    bool tokens_required = false;
    // How long an executor has to reregister after its link has broken, before it is killed.
    Duration reconnect_timeout;
  };
  // This object and all reference arguments must exist as long as the reactor runs.
  ExecutorReceiver(const RemoteExecutor::Host& host, const Agent& agent, Messenger& messenger,
                   EventLog& log, Options options);
  ExecutorReceiver(const ExecutorReceiver&) = delete;
  ExecutorReceiver& operator=(const ExecutorReceiver&) = delete;

 private:
  // A registration that has to wait, because it comes from a container whose IP address the
  // launcher does not know yet.
  struct EarlyRegistration {
    Messenger::Incoming incoming;  // The received message, with its body cleared.
    api::v0::FromExecutor message;
  };

  void receive(const Messenger::Incoming& incoming);
  void handle_registration(const Messenger::Incoming& incoming, api::v0::FromExecutor message);
  void reject(const Messenger::Incoming& incoming, const std::string& why);
  [[nodiscard]] const CustomExecutor* find(const api::v0::ExecutorIds& ids) const;
  [[nodiscard]] Result<const CustomExecutor*> find_expected(const api::v0::ExecutorIds& ids) const;
  [[nodiscard]] Result<void> check_origin(const Messenger::Incoming& incoming,
                                          const api::v0::ExecutorIds& ids) const;
  ExecutorLink& add(const CustomExecutor& executor, const Pid& pid, const Pid& own);
  [[nodiscard]] TaskFolder folder_of(const CustomExecutor& executor) const;

  // Delays the report that an executor's process has ended while messages from that executor may
  // still be unread. Returns true if `ended` is delayed, in which case this class posts it to the
  // agent later.
  [[nodiscard]] bool defer(const TaskEnded& ended);

  void schedule_maintenance();
  void maintain_links();
  void recover();
  [[nodiscard]] bool is_needed(const ExecutorLink& link) const;
  [[nodiscard]] bool is_overdue(const ExecutorLink& link) const;
  void abandon(ExecutorLink& link, const std::string& why);

  RemoteExecutor::Host host_;
  const Agent& agent_;
  Messenger& messenger_;
  EventLog& log_;
  Options options_;
  std::map<Pid, std::unique_ptr<ExecutorLink>> links_;
  std::map<Pid, EarlyRegistration> early_;
  bool recovered_ = false;
  bool maintenance_scheduled_ = false;
};

}  // namespace meseta
