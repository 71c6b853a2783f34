// OperatorSession is the session on which the changes of all operators go to the master.
//
// The master authorizes and checks each change, and replies when it is durable. The reply becomes
// the status that Mesos has for it. Each change that was made is logged with its principal.
//
// SET_QUOTA and REMOVE_QUOTA depend on the stored quota of their role. So they are never on their
// way to the master together with another change of that quota: the later call waits for the reply.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "api/master/call.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/pages/listed_roles.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class OperatorSession final : public RemoteSession {
 public:
  using Answer = std::function<void(HttpResponse)>;

  // All references must outlive it. It must outlive the run of the reactor.
  OperatorSession(Reactor& reactor, SessionRouter& router, EventLog& log, const Master& master,
                  NodeId node);

  // The master must be the leader. Calls `answer` once, now or later.
  void submit(api::MasterChange change, const Subject& client, Answer answer);
  // Changes that the registry cannot hold are refused.
  void set_registry_encoding(std::uint32_t encoding) { registry_encoding_ = encoding; }
  void set_roles(ListedRoles roles) { roles_ = std::move(roles); }
  // For a change that is no message of the engine.
  void log_change(std::string_view call, const Subject& client, const std::string& id);

  void send(const Body& message) override;
  void closed() override;

 private:
  struct Waiting {
    api::MasterChange change;
    Subject client;
    std::string unknown;  // The error, if the master does not know the agent or framework.
    Answer answer;
    bool sent = false;
  };

  [[nodiscard]] bool must_wait(std::uint64_t call) const;
  void forward(std::uint64_t call);
  void forward_quota_calls();
  void give_up();

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  const Master& master_;
  NodeId node_;
  SessionId session_;
  std::uint32_t registry_encoding_ = kEncoding;
  ListedRoles roles_;
  std::uint64_t calls_ = 0;
  std::map<std::uint64_t, Waiting> waiting_;  // By number of the call.
};

}  // namespace meseta
