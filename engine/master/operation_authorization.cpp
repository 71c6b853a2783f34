#include "engine/master/operation_authorization.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/try.hpp"

namespace meseta::master {

namespace {

using Value = std::optional<Text>;

Value role_of(const Resource& entry) { return Text(entry.role()); }

// Converts a principal into an ACL object. An empty principal becomes nullopt, which stands for any
// principal.
Value named(const Text& principal) { return principal.empty() ? Value{} : principal; }

Value reserver_of(const Resource& entry) {
  return entry.reserved() ? named(entry.reservations->back().principal) : Value{};
}

Value creator_of(const Resource& entry) {
  return entry.persistent_volume() ? named(entry.disk->persistence_principal) : Value{};
}

// Returns the reservation stack of the first entry in `resources`.
ReservationStack stack_of(const Resources& resources) {
  const Resource first = resources.list().front();
  return first.reserved() ? *first.reservations : ReservationStack{};
}

Result<void> deny(Action action, const Value& value) {
  return refuse("Not authorized for " + std::string(name_of(action)) + " on '" +
                (value ? value->str() : "ANY") + "'");
}

class Rights {
 public:
  Rights(const Authorizer& authorizer, const Subject& subject)
      : authorizer_(authorizer), subject_(subject) {}

  Result<void> operator()(const Operation::Launch&) const { return {}; }
  Result<void> operator()(const Operation::LaunchGroup&) const { return {}; }
  Result<void> operator()(const Operation::Reserve& wanted) const {
    if (!wanted.source.empty() && !wanted.resources.empty()) {
      // Checking the first entry is enough, because validation rejects an operation whose entries
      // have different reservations.
      TRY(may_replace(stack_of(wanted.source), stack_of(wanted.resources)));
    }
    return authorize(Action::ReserveResources, wanted.resources, role_of);
  }
  Result<void> operator()(const Operation::Unreserve& wanted) const {
    return authorize(Action::UnreserveResources, wanted.resources, reserver_of);
  }
  Result<void> operator()(const Operation::Create& wanted) const {
    return authorize(Action::CreateVolumes, wanted.volumes, role_of);
  }
  Result<void> operator()(const Operation::Destroy& wanted) const {
    return authorize(Action::DestroyVolumes, wanted.volumes, creator_of);
  }
  Result<void> operator()(const Operation::GrowVolume& wanted) const {
    return authorize(Action::ResizeVolumes, wanted.volume, role_of);
  }
  Result<void> operator()(const Operation::ShrinkVolume& wanted) const {
    return authorize(Action::ResizeVolumes, wanted.volume, role_of);
  }

 private:
  // Checks the permission to unreserve each reservation that is removed, and to reserve each
  // reservation that is added.
  [[nodiscard]] Result<void> may_replace(const ReservationStack& before,
                                         const ReservationStack& after) const {
    auto [lost, added] = std::mismatch(before.begin(), before.end(), after.begin(), after.end());
    for (; lost != before.end(); ++lost) {
      TRY(authorize(Action::UnreserveResources, named(lost->principal)));
    }
    for (; added != after.end(); ++added) TRY(authorize(Action::ReserveResources, added->role));
    return {};
  }

  [[nodiscard]] Result<void> authorize(Action action, const Value& value) const {
    if (authorizer_.permits(subject_, action, {.value = value, .container = {}})) return {};
    return deny(action, value);
  }

  template <class ObjectOf>
  [[nodiscard]] Result<void> authorize(Action action, const Resources& resources,
                                       ObjectOf&& object_of) const {
    const Approver approver = authorizer_.approver(subject_, action);
    for (const Resource& entry : resources.list()) {
      const Value value = object_of(entry);
      if (!approver.permits({.value = value, .container = {}})) return deny(action, value);
    }
    return {};
  }

  const Authorizer& authorizer_;
  const Subject& subject_;
};

}  // namespace

Result<void> authorize_operation(const Authorizer& authorizer, const Subject& subject,
                                 const Operation& operation) {
  return std::visit(Rights(authorizer, subject), operation.content);
}

Result<void> authorize_static_reservations(const Authorizer& authorizer, const Subject& subject,
                                           const Resources& resources) {
  if (resources.simple()) return {};
  for (const Resource& entry : resources.list()) {
    if (!entry.reserved()) continue;
    const Object role{.value = role_of(entry), .container = {}};
    if (authorizer.permits(subject, Action::ReserveResources, role)) continue;
    return refuse("Not authorized for reserve_resources on '" + role.value->str() +
                  "', for which the agent has a static reservation");
  }
  return {};
}

}  // namespace meseta::master
