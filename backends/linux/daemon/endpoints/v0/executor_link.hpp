// An ExecutorLink is the agent's side of the communication with one v0 executor.
//
//     RegisterExecutor --> linked --the link breaks--> reconnecting <-- the agent has restarted
//                            ^------ReregisterExecutor-------'
//
//   1. The session outlives a broken link, because an executor's last update can arrive after the
//      executor has exited.
//   2. No task is sent twice, because that would abort the executor. A task that was lost with the
//      link is missing from ReregisterExecutor, so the agent drops it.
//   3. While the executor reconnects, tasks and framework messages are held here. Other messages
//      need not be held, because the agent repeats them.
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
    Pid agent;  // The agent's pid, as the executor knows it.
  };
  // A new ExecutorLink starts in the reconnecting state, until the executor registers or
  // reregisters.
  ExecutorLink(const Host& host, Messenger& messenger, EventLog& log, Identity identity);

  // Handles a message from the executor. The caller must have checked that the message has this
  // executor's pid and ids.
  void receive(const Messenger::Incoming& incoming, api::v0::FromExecutor message);
  // Sends ReconnectExecutor if the executor is reconnecting, at most once every two seconds.
  void request_reconnect();
  // Returns true if messages from the executor may still be unread. Call it after the executor's
  // container has ended. It returns false once the executor's connection has closed, and at the
  // latest one second after the first call.
  [[nodiscard]] bool drain();
  // Returns true if `incoming` arrived on the same connection as the executor's latest message.
  [[nodiscard]] bool has_connection_of(const Messenger::Incoming& incoming) const;

  [[nodiscard]] const Identity& identity() const { return identity_; }
  // Returns the time at which the link broke, or nullopt unless the executor is reconnecting
  // because of a broken link.
  [[nodiscard]] std::optional<Time> broken_at() const { return broken_at_; }
  // Returns true if the agent has closed this session because the executor has subscribed in
  // another way.
  [[nodiscard]] bool replaced() const { return replaced_; }
  void closed() override { replaced_ = true; }

 private:
  struct Held {
    Text task;  // The name of the task that the message launches. Empty for a framework message.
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
  // Translates the agent's events into v0 messages. Unset until the executor has registered or
  // reregistered with this agent process.
  std::optional<api::v0::ToExecutor> writer_;
  // Keeps the executor's incoming connection open, because a driver terminates if its connection is
  // closed.
  std::shared_ptr<void> incoming_;
  std::weak_ptr<HttpExchange> connection_;
  std::optional<Time> drained_at_;
  std::unique_ptr<Messenger::Link> link_;
  bool reconnecting_ = true;
  bool replaced_ = false;
  std::optional<Time> broken_at_;
  Time next_reconnect_at_;
  std::vector<Held> held_;
  // The total size of the held messages. It stays above kHeldBytesMax after a message has been
  // dropped, so that later messages are dropped too.
  std::size_t held_bytes_ = 0;
};

}  // namespace meseta
