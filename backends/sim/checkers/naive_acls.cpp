#include "backends/sim/checkers/naive_acls.hpp"

#include <string>

namespace meseta {

namespace {

bool is_one_of(const std::string& asked, const std::vector<Text>& values, bool roles) {
  for (const Text& value : values) {
    const std::string text = value.str();
    if (text == asked) return true;
    // The pattern `eng/%` matches every role below `eng`, that is, every role that begins with
    // `eng/`.
    const bool pattern = roles && text.ends_with("/%");
    if (pattern && asked.size() >= text.size() &&
        asked.starts_with(text.substr(0, text.size() - 1))) {
      return true;
    }
  }
  return false;
}

bool matches(const Entity& side, const std::optional<Text>& asked, bool roles) {
  if (side.type != Entity::Type::Some) return true;
  return asked && is_one_of(asked->str(), side.values, roles);
}

}  // namespace

bool naively_permits(const Acls& acls, const std::optional<Text>& principal, Action action,
                     const std::optional<Text>& object) {
  const bool roles = object_kind(action) == ObjectKind::Role;
  for (const Acl& acl : acls.list) {
    if (acl.action != action) continue;
    if (!matches(acl.principals, principal, false) || !matches(acl.objects, object, roles)) {
      continue;
    }
    return acl.principals.type != Entity::Type::None && acl.objects.type != Entity::Type::None;
  }
  return acls.permissive;
}

}  // namespace meseta
