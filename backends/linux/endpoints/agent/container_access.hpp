// ContainerAccess is the permission to launch and use containers through an agent's operator API.
//
// These calls run programs as any user, so they are never easier to make than to launch a task:
//   1. A process that has any sign of a cluster with authentication refuses them to all operators,
//      unless it authenticates operators that change something.
//   2. To launch a container, or to send input to one, also needs `run_tasks` for its user.
//   3. The token of an executor allows containers in its own, as its own user.
#pragma once

#include <optional>
#include <string>

#include "api/agent_call.hpp"
#include "backends/linux/endpoints/executor_endpoint.hpp"
#include "backends/linux/net/login.hpp"
#include "engine/authorizer/authorizer.hpp"

namespace meseta {

class ContainerAccess {
 public:
  // `protected_cluster`: see rule 1. The references must outlive it.
  ContainerAccess(Login writers, bool protected_cluster, const ExecutorEndpoint& executors,
                  const Authorizer& authorizer)
      : writers_(std::move(writers)),
        protected_cluster_(protected_cluster),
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
  [[nodiscard]] bool allows(const Subject& caller, const api::AgentCall& call,
                            const Text& user) const;
  [[nodiscard]] bool allows_nested_launch(const Subject& caller, const api::AgentCall& call,
                                          const Text& parent_user) const;

  Login writers_;
  bool protected_cluster_;
  const ExecutorEndpoint& executors_;
  const Authorizer& authorizer_;
};

}  // namespace meseta
