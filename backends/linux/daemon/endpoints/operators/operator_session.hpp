// OperatorSession is the single session through which the changes of all operators are sent to the
// master.
//
// The master authorizes and validates each change, and replies when the change is durable. The
// reply is translated to the HTTP status that Mesos uses in the same case. Each successful change
// is logged with the principal that made it.
//
// SET_QUOTA, REMOVE_QUOTA and quota patches depend on the stored quota of their role. Such a call
// is therefore never in flight together with another change to the same quota: the later call waits
// until the master has replied to the earlier one.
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

  // All reference arguments must outlive this object, and this object must exist as long as the
  // reactor runs.
  OperatorSession(Reactor& reactor, SessionRouter& router, EventLog& log, const Master& master,
                  NodeId node);

  // Sends the change to the master, which must be the leader. `answer` is called exactly once with
  // the HTTP response, either immediately or later.
  void submit(api::MasterChange change, const Subject& client, Answer answer);
  // Sets the version of the registry's storage format. Changes that this version cannot store are
  // refused.
  void set_registry_encoding(std::uint32_t encoding) { registry_encoding_ = encoding; }
  void set_roles(ListedRoles roles) { roles_ = std::move(roles); }
  // Writes the audit line for a change to the log. submit() logs its own changes; call this for a
  // change that bypasses the session, such as replacing the ACLs.
  void log_change(std::string_view call, const Subject& client, const std::string& id);

  void send(const Body& message) override;
  void closed() override;

 private:
  struct Waiting {
    api::MasterChange change;
    Subject client;
    // The error message for the client if the master does not know the agent or framework that the
    // call names. Empty otherwise.
    std::string unknown;
    Answer answer;
    bool sent = false;
  };

  [[nodiscard]] bool must_wait(std::uint64_t call) const;
  void forward(std::uint64_t call);
  void forward_quota_calls();
  void fail_waiting();

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  const Master& master_;
  NodeId node_;
  SessionId session_;
  std::uint32_t registry_encoding_ = kEncoding;
  ListedRoles roles_;
  std::uint64_t calls_ = 0;
  // The calls that have not been answered yet, keyed by their sequence number.
  std::map<std::uint64_t, Waiting> waiting_;
};

}  // namespace meseta
