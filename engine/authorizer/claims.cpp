#include "engine/authorizer/claims.hpp"

#include <string_view>

namespace meseta {

namespace {

// Returns true if an executor may perform this action on the containers nested in its own
// container. Attaching to a container's input is not among these actions.
bool is_executor_action(Action action) {
  switch (action) {
    case Action::LaunchNestedContainersAsUser:
    case Action::LaunchNestedContainersUnderParentWithUser:
    case Action::LaunchNestedContainerSessionsAsUser:
    case Action::LaunchNestedContainerSessionsUnderParentWithUser:
    case Action::AttachContainersOutput:
    case Action::KillNestedContainers:
    case Action::WaitNestedContainers:
    case Action::RemoveNestedContainers:
      return true;
    default:
      return false;
  }
}

bool is_provider_action(Action action) {
  switch (action) {
    case Action::LaunchStandaloneContainers:
    case Action::KillStandaloneContainers:
    case Action::WaitStandaloneContainers:
    case Action::RemoveStandaloneContainers:
    case Action::ViewStandaloneContainers:
      return true;
    default:
      return false;
  }
}

Text claim_of(const Subject& subject, std::string_view key) {
  for (const Label& claim : subject.claims) {
    if (claim.value && claim.key.view() == key) return *claim.value;
  }
  return {};
}

}  // namespace

ClaimScope::ClaimScope(const Subject& subject, Action action) {
  if (is_executor_action(action)) {
    kind_ = Kind::Container;
    claimed_ = claim_of(subject, "cid");
  } else if (is_provider_action(action)) {
    kind_ = Kind::Prefix;
    claimed_ = claim_of(subject, "cid_prefix");
  }
  if (claimed_.empty()) kind_ = Kind::Nothing;
}

bool ClaimScope::contains(const Object& object) const {
  switch (kind_) {
    case Kind::Nothing:
      return false;
    case Kind::Container:
      return object.container == claimed_;
    case Kind::Prefix:
      return object.container.view().starts_with(claimed_.view());
  }
  return false;
}

}  // namespace meseta
