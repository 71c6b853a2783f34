// ContainerAccess is the permission to launch and use containers through an agent's operator API.
//
// These calls run programs as any user, and an agent does not know the rules of a remote master.
//   1. Only the clients of Security::containers can make them. If that names none, all clients can
//      where they could launch any task, too: the master is in this process, and has neither
//      authentication nor ACLs.
//   2. The ACLs apply as well. To launch a container, or to send input to one, also needs
//      `run_tasks` for its user.
//   3. The token of an executor allows only containers in its own, as its own user.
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
  // All must outlive it. `master_acls`: the present ones of the master; null if that is remote,
  // or if a module decides, too.
  ContainerAccess(const Security& security, const Acls* master_acls,
                  const ExecutorEndpoint& executors, const Authorizer& authorizer)
      : security_(security),
        master_acls_(master_acls),
        executors_(executors),
        authorizer_(authorizer) {}

  // An error is the answer to the client.
  [[nodiscard]] tl::expected<Subject, HttpResponse> authenticate(const HttpRequest& request) const;

  // `user`: of the container that the call names; for a nested launch, that of the parent. Returns
  // the answer if the call is denied.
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
