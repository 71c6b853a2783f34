#include "engine/authorizer/validation.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <string>
#include <string_view>

#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// The paths that a `get_endpoints` ACL may list.
constexpr std::string_view kEndpoints[] = {
    "/logging/toggle", "/metrics/snapshot",    "/monitor/statistics",
    "/containers",     "/containerizer/debug", "/files/debug",
    "/volumes"};

std::string too_many(std::size_t count, std::string_view what, std::size_t count_max) {
  return "too many " + std::string(what) + " (" + std::to_string(count) + "); expected at most " +
         std::to_string(count_max);
}

Result<void> validate_path(std::string_view path) {
  if (is_endpoint(path)) return {};
  std::string names;
  for (const std::string_view endpoint : kEndpoints) {
    names.append(names.empty() ? "" : ", ").append(endpoint);
  }
  return refuse(quote_input(path) + " is not an endpoint that ACLs can name; expected one of " +
                names);
}

Result<void> validate_value(std::string_view value, ObjectKind kind, const AclLimits& limits) {
  if (value.empty()) return refuse("empty; expected a name");
  if (value.size() > limits.value_bytes_max) {
    return refuse("too long (" + std::to_string(value.size()) + " bytes); expected at most " +
                  std::to_string(limits.value_bytes_max));
  }
  if (kind == ObjectKind::Path) return validate_path(value);
  if (kind != ObjectKind::Role) return {};
  if (value.ends_with(kRolesBelow)) value.remove_suffix(kRolesBelow.size());
  return validate_role(value);
}

// Checks the principals or the objects of one ACL. An error message begins with the last part of
// the field's name, such as `.type`, and the caller prepends the first part.
Result<void> validate_entity(const Entity& entity, ObjectKind kind, const AclLimits& limits) {
  // A decoded message can contain a number that is outside the enum's range.
  if (entity.type > Entity::Type::None) {
    return refuse(".type: unknown; expected SOME, ANY or NONE");
  }
  if (entity.type != Entity::Type::Some) {
    if (entity.values.empty()) return {};
    return refuse(".values: not allowed with type ANY or NONE; expected type SOME or no values");
  }
  if (kind == ObjectKind::Whole) {
    return refuse(": this action takes no values; expected type ANY or NONE");
  }
  if (entity.values.empty()) {
    return refuse(".values: empty; expected at least one, or type ANY or NONE");
  }
  if (entity.values.size() > limits.entity_values_max) {
    return refuse(".values: " + too_many(entity.values.size(), "values", limits.entity_values_max));
  }
  for (std::size_t i = 0; i < entity.values.size(); ++i) {
    if (auto valid = validate_value(entity.values[i].view(), kind, limits); !valid) {
      return refuse(".values[" + std::to_string(i) + "]: " + valid.error().message);
    }
  }
  return {};
}

}  // namespace

bool is_endpoint(std::string_view path) {
  return std::find(std::begin(kEndpoints), std::end(kEndpoints), path) != std::end(kEndpoints);
}

Result<void> validate_acls(const Acls& acls, const AclLimits& limits) {
  if (acls.list.size() > limits.acls_max) {
    return refuse("acls: " + too_many(acls.list.size(), "ACLs", limits.acls_max));
  }
  // For each action, the number of its ACLs seen so far.
  std::array<std::size_t, kActions> counts{};
  std::size_t values = 0;
  for (const Acl& acl : acls.list) {
    const auto action = static_cast<std::size_t>(acl.action);
    if (action >= kActions)
      return refuse("acls: unknown action; expected an action such as run_tasks");
    const std::size_t index = counts[action]++;
    if (auto valid = validate_entity(acl.principals, ObjectKind::Principal, limits); !valid) {
      return refuse(acl_field(name_of(acl.action), index, "principals") + valid.error().message);
    }
    if (auto valid = validate_entity(acl.objects, object_kind(acl.action), limits); !valid) {
      return refuse(acl_field(name_of(acl.action), index, object_field(acl.action)) +
                    valid.error().message);
    }
    values += acl.principals.values.size() + acl.objects.values.size();
    if (values > limits.values_max) {
      return refuse("acls: too many values in total; expected at most " +
                    std::to_string(limits.values_max));
    }
  }
  return {};
}

}  // namespace meseta
