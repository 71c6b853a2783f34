// An ExecutorLink is an agent's end of the exchange with one v0 executor.
//
//     RegisterExecutor --> linked --the link breaks--> reconnecting <-- the agent has restarted
//                            ^------ReregisterExecutor-------'
//
//   1. The session outlives a broken link: an executor's last update can arrive after its exit.
//   2. No task is sent twice, which would abort the executor. One that was lost with the link is
//      missing in ReregisterExecutor, so the agent drops it.
//   3. While it reconnects, tasks and framework messages wait here. The agent repeats all else.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/v0/executor.hpp"
#include "backends/linux/daemon/endpoints/remote_executor.hpp"
#include "backends/linux/daemon/libprocess/messenger.hpp"
#include "backends/linux/daemon/log/event_log.hpp"

namespace meseta {

class ExecutorLink final : public RemoteExecutor {
 public:
  static constexpr std::size_t kHeldBytesMax = 16U << 20U;

  struct Identity {
    api::v0::ExecutorIds ids;
    FrameworkId framework;
    std::string container;
    Pid pid;
    Pid agent;  // As the executor knows it.
  };
  // It begins as reconnecting.
  ExecutorLink(const Host& host, Messenger& messenger, EventLog& log, Identity identity);

  // A message from its pid, with its ids.
  void receive(const Messenger::Incoming& incoming, api::v0::FromExecutor message);
  // Sends ReconnectExecutor if that is due.
  void remind();
  // For when its container has ended: whether messages can still be unread. That ends with its
  // connection, or a while after the first call.
  [[nodiscard]] bool drain();
  // Whether its latest message came on the same connection.
  [[nodiscard]] bool has_connection_of(const Messenger::Incoming& incoming) const;

  [[nodiscard]] const Identity& identity() const { return identity_; }
  // Since when it has been reconnecting because of a broken link.
  [[nodiscard]] std::optional<Time> broken_at() const { return broken_at_; }
  // The executor has subscribed in another way.
  [[nodiscard]] bool replaced() const { return replaced_; }
  void closed() override { replaced_ = true; }

 private:
  struct Held {
    Text task;  // Empty: a framework message.
    api::v0::Message message;
  };

  void write(const Body& event) override;
  [[nodiscard]] Result<void> can_carry(const LaunchTasks& launch) const override;
  void hold(Held held);
  void list_held_tasks(std::vector<Text>& known);
  void transmit(const api::v0::Message& message);

  const Clock& clock_;
  Messenger& messenger_;
  EventLog& log_;
  Identity identity_;
  std::optional<api::v0::ToExecutor> writer_;  // None: it has had no session in this process.
  std::shared_ptr<void> incoming_;             // A driver ends if its connection is closed.
  std::weak_ptr<HttpExchange> connection_;
  std::optional<Time> drained_at_;
  std::unique_ptr<Messenger::Link> link_;
  bool reconnecting_ = true;
  bool replaced_ = false;
  std::optional<Time> broken_at_;
  Time remind_at_;
  std::vector<Held> held_;
  std::size_t held_bytes_ = 0;  // Above the limit after a message was dropped.
};

}  // namespace meseta
