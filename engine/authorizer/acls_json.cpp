#include "engine/authorizer/acls_json.hpp"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "engine/authorizer/old_acl_fields.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

using Kind = JsonValue::Kind;

// Converts parsed JSON into Acls. It records only the first error, and the result is invalid after
// an error.
class AclsReader {
 public:
  Acls read(const JsonValue& json);

  [[nodiscard]] const std::optional<Refusal>& problem() const { return problem_; }

 private:
  void refuse_at(const JsonValue& json, const std::string& field, const std::string& what) {
    if (!problem_) problem_ = TextCursor::refuse_at(json.column, field + ": " + what).error();
  }
  bool expect(const JsonValue& json, Kind kind, const std::string& field, const char* form) {
    if (json.kind != kind) refuse_at(json, field, "expected " + std::string(form));
    return !problem_;
  }

  // Returns true if `json` is an object that has only `known` fields, and records an error
  // otherwise. If the object is an ACL, `list` is the name of its list, whose obsolete fields are
  // accepted too.
  bool expect_object(const JsonValue& json, const std::string& field,
                     std::initializer_list<std::string_view> known, std::string_view list = {});

  void read_list(const JsonValue& json, const std::string& name, Acls& acls);
  Entity read_side(const JsonValue& acl, const std::string& field, std::string_view side);
  Entity::Type read_type(const JsonValue& json, const std::string& field);

  std::optional<Refusal> problem_;
};

bool AclsReader::expect_object(const JsonValue& json, const std::string& field,
                               std::initializer_list<std::string_view> known,
                               std::string_view list) {
  if (!expect(json, Kind::Object, field, "an object")) return false;
  for (const std::string& key : json.keys) {
    if (std::find(known.begin(), known.end(), key) != known.end()) continue;
    if (!replacement_of_acl_side(list, key).empty()) continue;
    std::string names;
    for (const std::string_view name : known) {
      names.append(names.empty() ? "" : " and ").append(name);
    }
    refuse_at(*json.find(key), field, "unknown field " + quote_input(key) + "; expected " + names);
  }
  return !problem_;
}

Acls AclsReader::read(const JsonValue& json) {
  Acls acls;
  if (!expect(json, Kind::Object, "acls", "an object such as {\"run_tasks\": []}")) return acls;
  for (std::size_t i = 0; i < json.keys.size() && !problem_; ++i) {
    const JsonValue& value = json.items[i];
    if (json.keys[i] != "permissive") {
      read_list(value, json.keys[i], acls);
    } else if (expect(value, Kind::Bool, "acls.permissive", "true or false")) {
      acls.permissive = value.text == "true";
    }
  }
  if (const JsonValue* older = json.find("shutdown_frameworks");
      older != nullptr && json.find("teardown_frameworks") != nullptr) {
    refuse_at(*older, "acls.shutdown_frameworks",
              "this is the old name of teardown_frameworks, which is also set; expected only one "
              "of the two");
  }
  return acls;
}

void AclsReader::read_list(const JsonValue& json, const std::string& name, Acls& acls) {
  if (!replacement_of_acl_list(name).empty()) return;
  const auto action = action_named(name);
  if (!action) {
    refuse_at(json, "acls",
              "unknown action " + quote_input(name) +
                  "; expected permissive or an action such as run_tasks");
    return;
  }
  if (!expect(json, Kind::Array, "acls." + name, "an array of ACLs")) return;
  for (std::size_t i = 0; i < json.items.size(); ++i) {
    const JsonValue& item = json.items[i];
    const std::string field = acl_field(name, i, "");
    if (!expect_object(item, field, {"principals", object_field(*action)}, name)) return;
    Acl& acl = acls.list.emplace_back();
    acl.action = *action;
    acl.principals = read_side(item, field, "principals");
    acl.objects = read_side(item, field, object_field(*action));
    if (problem_) return;
  }
}

Entity AclsReader::read_side(const JsonValue& acl, const std::string& field,
                             std::string_view side) {
  Entity entity;
  const std::string name = field + "." + std::string(side);
  const JsonValue* json = acl.find(side);
  if (json == nullptr) {
    refuse_at(acl, name,
              "missing; expected {\"values\": [...]}, or {\"type\": ...} with ANY or NONE");
    return entity;
  }
  if (!expect_object(*json, name, {"type", "values"})) return entity;
  if (const JsonValue* type = json->find("type")) entity.type = read_type(*type, name + ".type");
  const JsonValue* values = json->find("values");
  if (values == nullptr || !expect(*values, Kind::Array, name + ".values", "an array of strings")) {
    return entity;
  }
  for (std::size_t i = 0; i < values->items.size(); ++i) {
    const JsonValue& value = values->items[i];
    if (value.kind != Kind::String) {
      refuse_at(value, name + ".values[" + std::to_string(i) + "]", "expected a string");
      return entity;
    }
    entity.values.emplace_back(value.text);
  }
  return entity;
}

Entity::Type AclsReader::read_type(const JsonValue& json, const std::string& field) {
  constexpr std::string_view kTypes[] = {"SOME", "ANY", "NONE"};
  if (!expect(json, Kind::String, field, "SOME, ANY or NONE")) return Entity::Type::Some;
  const auto* const found = std::find(std::begin(kTypes), std::end(kTypes), json.text);
  if (found == std::end(kTypes)) {
    refuse_at(json, field, quote_input(json.text) + " is not a type; expected SOME, ANY or NONE");
    return Entity::Type::Some;
  }
  return static_cast<Entity::Type>(found - std::begin(kTypes));
}

std::string entity_json(const Entity& entity) {
  if (entity.type == Entity::Type::Any) return R"({"type":"ANY"})";
  if (entity.type == Entity::Type::None) return R"({"type":"NONE"})";
  const auto value_json = [](const Text& value) { return json_quoted(value.view()); };
  return json_object({{"values", json_array(entity.values, value_json)}});
}

}  // namespace

std::string acls_json(const Acls& acls) {
  std::map<Action, std::vector<std::string>> lists;
  for (const Acl& acl : acls.list) {
    lists[acl.action].push_back(
        json_object({{"principals", entity_json(acl.principals)},
                     {object_field(acl.action), entity_json(acl.objects)}}));
  }
  std::vector<std::pair<std::string, std::string>> members{
      {"permissive", acls.permissive ? "true" : "false"}};
  for (const auto& [action, list] : lists) members.emplace_back(name_of(action), json_array(list));
  return json_object(members);
}

Result<Acls> parse_acls_json(std::string_view text) {
  const auto json = parse_json(text);
  TRY(json);
  AclsReader reader;
  Acls acls = reader.read(*json);
  if (reader.problem()) return std::unexpected(*reader.problem());
  return acls;
}

}  // namespace meseta
