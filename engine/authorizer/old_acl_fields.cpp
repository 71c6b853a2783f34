#include "engine/authorizer/old_acl_fields.hpp"

#include "engine/resources/json_value.hpp"

namespace meseta {

namespace {

std::string describe(const JsonValue& value, const std::string& path, std::string_view expected) {
  std::string text = "column " + std::to_string(value.column) + ": " + path;
  return text.append(": this field was removed from Mesos and has no effect; expected ")
      .append(expected);
}

void find_in_list(const std::string& list, const JsonValue& acls, std::vector<std::string>& found) {
  for (std::size_t i = 0; i < acls.items.size(); ++i) {
    const JsonValue& acl = acls.items[i];
    for (const std::string& side : acl.keys) {
      const std::string_view expected = replacement_of_acl_side(list, side);
      if (expected.empty()) continue;
      const std::string path = "acls." + list + "[" + std::to_string(i) + "]." + side;
      found.push_back(describe(*acl.find(side), path, expected));
    }
  }
}

}  // namespace

std::string_view replacement_of_acl_list(std::string_view list) {
  if (list == "get_weights") return "view_roles";
  if (list == "set_quotas" || list == "remove_quotas") return "update_quotas";
  return {};
}

std::string_view replacement_of_acl_side(std::string_view list, std::string_view side) {
  const bool old = (list == "reserve_resources" && side == "resources") ||
                   (list == "create_volumes" && side == "volume_types");
  return old ? "roles" : "";
}

std::vector<std::string> old_acl_fields(std::string_view json) {
  std::vector<std::string> found;
  const auto root = parse_json(json);
  if (!root || root->kind != JsonValue::Kind::Object) return found;
  for (std::size_t i = 0; i < root->keys.size(); ++i) {
    const std::string& list = root->keys[i];
    const std::string_view expected = replacement_of_acl_list(list);
    if (expected.empty()) {
      find_in_list(list, root->items[i], found);
    } else {
      found.push_back(describe(root->items[i], "acls." + list, expected));
    }
  }
  return found;
}

}  // namespace meseta
