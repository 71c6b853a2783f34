#include "backends/linux/daemon/endpoints/agent/container_access.hpp"

#include "backends/linux/accounts/route_access.hpp"
#include "backends/linux/daemon/endpoints/daemon_calls.hpp"
#include "engine/authorizer/nested_launch.hpp"

namespace meseta {

bool ContainerAccess::is_open_to_all() const {
  if (security_.containers.all) return !security_.writers;
  const bool authenticates = security_.frameworks || security_.agents || security_.readers ||
                             security_.writers || security_.executors;
  return security_.containers.admins.empty() && !authenticates && master_acls_ != nullptr &&
         *master_acls_ == Acls();
}

std::expected<Subject, HttpResponse> ContainerAccess::authenticate(
    const HttpRequest& request) const {
  const Security::ContainerClients& clients = security_.containers;
  const auto forbidden = [](const std::string& why) { return std::unexpected(refused(403, why)); };
  if (const auto container = executors_.container_of(request)) {
    if (clients.executors || is_open_to_all())
      return Subject{.claims = {Label{Text("cid"), Text(*container)}}};
    return forbidden(
        "Container calls from executors are turned off; start the agent with "
        "--executor-containers");
  }
  if (is_open_to_all()) return subject_of(request);
  if (!clients.all && clients.admins.empty()) {
    return forbidden(
        "Container calls are turned off; start the agent with --container-admins set to the "
        "principals that may run programs on it");
  }
  const accounts::RouteAccess access(security_, accounts::Server::Agent);
  if (auto no = access.refusal(accounts::RequiredRight::Principal, request))
    return std::unexpected(*no);
  if (clients.all || clients.admins.contains(request.principal.value_or("")))
    return subject_of(request);
  return forbidden(
      "Not authorized for container calls: expected a principal listed in the agent's "
      "--container-admins");
}

std::optional<HttpResponse> ContainerAccess::denial(const Subject& caller,
                                                    const api::AgentCall& call,
                                                    const std::string& user) const {
  if (allows(caller, call, Text(user))) return std::nullopt;
  return refused(403,
                 "Not authorized for this call on the container " + api::path_text(call.container));
}

bool ContainerAccess::allows(const Subject& caller, const api::AgentCall& call,
                             const Text& user) const {
  using Type = api::AgentCall::Type;
  const bool nested = call.container.size() > 1;
  const auto may = [&](Action action) {
    return authorizer_.permits(caller, action, {user, Text(call.container.front())});
  };
  switch (call.type) {
    case Type::Launch:
    case Type::LaunchSession:
      if (nested) return allows_nested_launch(caller, call, user);
      return may(Action::LaunchStandaloneContainers) && may(Action::RunTasks);
    case Type::Wait:
      return may(nested ? Action::WaitNestedContainers : Action::WaitStandaloneContainers);
    case Type::Kill:
      return may(nested ? Action::KillNestedContainers : Action::KillStandaloneContainers);
    case Type::Remove:
      return may(nested ? Action::RemoveNestedContainers : Action::RemoveStandaloneContainers);
    case Type::AttachInput:
      return may(Action::AttachContainersInput) && may(Action::RunTasks);
    case Type::AttachOutput:
      return may(Action::AttachContainersOutput);
    default:
      return false;
  }
}

bool ContainerAccess::allows_nested_launch(const Subject& caller, const api::AgentCall& call,
                                           const Text& parent_user) const {
  const Text& user = call.launch->user.empty() ? parent_user : call.launch->user;
  const NestedLaunch launch{.container = Text(call.container.front()),
                            .parent_user = parent_user,
                            .command_user = user,
                            .session = call.type == api::AgentCall::Type::LaunchSession};
  if (!permits(authorizer_, caller, launch)) return false;
  if (!caller.claims.empty()) return user == parent_user;
  return authorizer_.permits(caller, Action::RunTasks, {user, {}});
}

}  // namespace meseta
