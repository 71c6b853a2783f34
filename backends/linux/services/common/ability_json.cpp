#include "backends/linux/services/common/ability_json.hpp"

#include <cmath>

#include "api/framework_codec.hpp"

namespace meseta {

void write_abilities(const services::Abilities& abilities, JsonWriter& json) {
  json.key("user").text(abilities.user);
  json.key("has").open_array(JsonWriter::Shape::Flat);
  for (const services::Ability one : abilities.has) json.text(services::traits_of(one).name);
  json.close();
  json.key("lacks").open_object();
  for (const auto& [ability, lack] : abilities.lacks) {
    json.key(services::traits_of(ability).name).open_object(JsonWriter::Shape::Flat);
    json.key("why").text(lack.why);
    json.key("remedy").text(lack.remedy);
    json.close();
  }
  json.close();
}

services::Abilities abilities_from(Json object) {
  services::Abilities abilities{.user = text_in(object, "user")};
  const std::vector<std::string> has = texts_in(object, "has");
  const std::optional<Json> lacks = json_at(object, "lacks");
  for (const services::AbilityTraits& one : services::ability_traits()) {
    if (const auto lack = lacks ? json_at(*lacks, one.name) : std::nullopt) {
      abilities.lacks[one.ability] = {text_in(*lack, "why"), text_in(*lack, "remedy")};
    } else if (std::ranges::count(has, one.name) > 0) {
      abilities.has.insert(one.ability);
    }
  }
  return abilities;
}

void write_quota_limits(const std::vector<services::QuotaLimit>& limits, JsonWriter& json) {
  constexpr int kDecimals = 3;
  const auto write_list = [&](std::string_view key, const std::vector<std::string>& names) {
    json.key(key).open_array(JsonWriter::Shape::Flat);
    for (const std::string& name : names) json.text(name);
    json.close();
  };
  json.open_array();
  for (const services::QuotaLimit& one : limits) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("role").text(one.role);
    json.key("resource").text(one.resource);
    json.key("limit").fixed(one.limit.milli, kDecimals);
    json.key("used").fixed(one.used.milli, kDecimals);
    json.key("kept").fixed(one.kept.milli, kDecimals);
    if (!one.team.name.empty()) {
      json.key("team").text(one.team.name);
      write_list("principals", one.team.principals);
      write_list("namespaces", one.team.namespaces);
      json.key("awaited").fixed(one.awaited.milli, kDecimals);
    }
    json.close();
  }
  json.close();
}

std::vector<services::QuotaLimit> quota_limits_from(Json page) {
  std::vector<services::QuotaLimit> limits;
  for (const Json one : list_in(page, "quota_limits")) {
    const auto amount = [&](std::string_view key) {
      return Quantity{std::llround(number_in(one, key) * 1'000)};
    };
    limits.push_back(
        {text_in(one, "role"),
         text_in(one, "resource"),
         amount("limit"),
         amount("used"),
         amount("kept"),
         {text_in(one, "team"), texts_in(one, "principals"), texts_in(one, "namespaces")},
         amount("awaited")});
  }
  return limits;
}

services::ClusterAbilities cluster_abilities_from(Json page) {
  services::ClusterAbilities cluster;
  for (const Json group : list_in(page, "groups")) {
    const std::vector<std::string> ids = texts_in(group, "agents");
    for (const std::string& id : ids)
      cluster.group_of[api::FrameworkCodec::agent_id_of(id)] = cluster.groups.size();
    cluster.groups.push_back({abilities_from(group), ids.size(), text_in(group, "hostname")});
  }
  return cluster;
}

}  // namespace meseta
