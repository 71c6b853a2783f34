#include "backends/linux/endpoints/agent/container_access.hpp"

#include "backends/linux/endpoints/daemon_calls.hpp"
#include "engine/authorizer/nested_launch.hpp"

namespace meseta {

tl::expected<Subject, HttpResponse> ContainerAccess::authenticate(
    const HttpRequest& request) const {
  if (const auto container = executors_.container_of(request)) {
    return Subject{.claims = {Label{Text("cid"), Text(*container)}}};
  }
  if (protected_cluster_ && !writers_.required) {
    return tl::unexpected(refused(
        403,
        "Calls on containers are turned off: this cluster uses authentication, but the agent "
        "does not authenticate operators; start it with --authenticate-http-readwrite"));
  }
  return writers_.authenticate(request).map([&](const auto&) { return subject_of(request); });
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
