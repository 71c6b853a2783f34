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

// An empty principal stands for any.
Value named(const Text& principal) { return principal.empty() ? Value{} : principal; }

Value reserver_of(const Resource& entry) {
  return entry.reserved() ? named(entry.reservations->back().principal) : Value{};
}

Value creator_of(const Resource& entry) {
  return entry.persistent_volume() ? named(entry.disk->persistence_principal) : Value{};
}

class Rights {
 public:
  Rights(const Authorizer& authorizer, const Subject& subject)
      : authorizer_(authorizer), subject_(subject) {}

  Result<void> operator()(const Operation::Launch&) const { return {}; }
  Result<void> operator()(const Operation::LaunchGroup&) const { return {}; }
  Result<void> operator()(const Operation::Reserve& wanted) const {
    const Resources lost = wanted.source.filter([&](const Resource& entry) {
      return entry.reserved() && !keeps(wanted.resources, entry.reservations->back());
    });
    TRY(ask(Action::UnreserveResources, lost, reserver_of));
    return ask(Action::ReserveResources, wanted.resources, role_of);
  }
  Result<void> operator()(const Operation::Unreserve& wanted) const {
    return ask(Action::UnreserveResources, wanted.resources, reserver_of);
  }
  Result<void> operator()(const Operation::Create& wanted) const {
    return ask(Action::CreateVolumes, wanted.volumes, role_of);
  }
  Result<void> operator()(const Operation::Destroy& wanted) const {
    return ask(Action::DestroyVolumes, wanted.volumes, creator_of);
  }
  Result<void> operator()(const Operation::GrowVolume& wanted) const {
    return ask(Action::ResizeVolumes, wanted.volume, role_of);
  }
  Result<void> operator()(const Operation::ShrinkVolume& wanted) const {
    return ask(Action::ResizeVolumes, wanted.volume, role_of);
  }

 private:
  // Whether some of the resources still have this reservation, which may be refined.
  static bool keeps(const Resources& resources, const Reservation& reservation) {
    return !resources
                .filter([&](const Resource& entry) {
                  if (!entry.reserved()) return false;
                  const ReservationStack& stack = *entry.reservations;
                  return std::find(stack.begin(), stack.end(), reservation) != stack.end();
                })
                .empty();
  }

  template <class ObjectOf>
  [[nodiscard]] Result<void> ask(Action action, const Resources& resources,
                                 ObjectOf&& object_of) const {
    const Approver approver = authorizer_.approver(subject_, action);
    for (const Resource& entry : resources.list()) {
      const Value value = object_of(entry);
      if (approver.permits({.value = value, .container = {}})) continue;
      return refuse("Not authorized for " + std::string(name_of(action)) + " on '" +
                    (value ? value->str() : "ANY") + "'");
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

}  // namespace meseta::master
