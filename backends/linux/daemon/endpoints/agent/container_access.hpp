// ContainerAccess decides which clients may launch and use containers through an agent's operator
// API.
//
// These calls can run programs as any user, and an agent does not know the ACLs of a master in
// another process. The rules are therefore strict:
//   1. Only the clients listed in Security::containers may make these calls. If it lists none, the
//      calls are refused, unless every client could launch any task anyway: the master is in this
//      process, and has neither authentication nor ACLs.
//   2. The ACLs apply as well. Launching a container, or sending input to one, also requires the
//      `run_tasks` permission for the container's user.
//   3. An executor's token gives access only to containers that are nested in the executor's own
//      container and run as the same user.
#pragma once

#include <optional>
#include <string>

#include "api/agent_call.hpp"
#include "backends/linux/daemon/endpoints/executor_endpoint.hpp"
#include "backends/linux/io/net/security.hpp"
#include "engine/authorizer/authorizer.hpp"

namespace meseta {

class ContainerAccess {
 public:
  // All arguments must outlive this object. `master_acls` points to the master's current ACLs. It
  // is null if the master is in another process, or if a module also takes part in authorization.
  ContainerAccess(const Security& security, const Acls* master_acls,
                  const ExecutorEndpoint& executors, const Authorizer& authorizer)
      : security_(security),
        master_acls_(master_acls),
        executors_(executors),
        authorizer_(authorizer) {}

  // Returns the client's identity if the client may make container calls at all. Otherwise returns
  // the error response for the client.
  [[nodiscard]] std::expected<Subject, HttpResponse> authenticate(const HttpRequest& request) const;

  // Returns a 403 response if `caller` may not make the call, and nullopt otherwise. `user` is the
  // user of the container that the call names or, for the launch of a nested container, the user of
  // the parent container.
  [[nodiscard]] std::optional<HttpResponse> denial(const Subject& caller,
                                                   const api::AgentCall& call,
                                                   const std::string& user) const;

 private:
  [[nodiscard]] bool is_open_to_all() const;
  [[nodiscard]] bool allows(const Subject& caller, const api::AgentCall& call,
                            const Text& user) const;
  [[nodiscard]] bool allows_nested_launch(const Subject& caller, const api::AgentCall& call,
                                          const Text& parent_user) const;

  const Security& security_;
  const Acls* master_acls_;
  const ExecutorEndpoint& executors_;
  const Authorizer& authorizer_;
};

}  // namespace meseta
