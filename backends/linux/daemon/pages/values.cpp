#include <algorithm>
#include <map>

#include "api/version.hpp"
#include "backends/linux/daemon/pages/page.hpp"

namespace meseta {

namespace {

// The number of decimal places of a value that is stored in thousandths.
constexpr unsigned kMilli = 3;
constexpr std::array kStandardResources{KnownName::Cpus, KnownName::Gpus, KnownName::Mem,
                                        KnownName::Disk};

void write_scalars(const Quantities& scalars, JsonWriter& json) {
  for (const KnownName name : kStandardResources) {
    json.key(ResourceName(name).view()).fixed(scalars.get(name).milli, kMilli);
  }
  scalars.for_each([&](const ResourceName& name, Quantity amount) {
    const bool written =
        name.is_known() && std::find(kStandardResources.begin(), kStandardResources.end(),
                                     name.known()) != kStandardResources.end();
    if (!written) json.key(name.view()).fixed(amount.milli, kMilli);
  });
}

}  // namespace

bool Page::wants(std::string_view parameter, std::string_view id) const {
  const std::string wanted = request.parameter(parameter);
  return wanted.empty() || wanted == id;
}

void write_resources(const Quantities& scalars, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  write_scalars(scalars, json);
  json.close();
}

void write_resources(const Resources& resources, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  write_scalars(resources.non_revocable().scalars(), json);
  resources.revocable().scalars().for_each([&](const ResourceName& name, Quantity amount) {
    json.key(std::string(name.view()) + "_revocable").fixed(amount.milli, kMilli);
  });
  std::map<ResourceName, Ranges> ranges;
  std::map<ResourceName, StringSet> sets;
  resources.for_each([&](const Resource& resource) {
    if (resource.kind == ValueKind::Ranges) ranges[resource.name].add(resource.ranges);
    if (resource.kind == ValueKind::Set) sets[resource.name].add(resource.set);
  });
  for (const auto& [name, all] : ranges) json.key(name.view()).text(to_string(all));
  for (const auto& [name, all] : sets) json.key(name.view()).text(to_string(all));
  json.close();
}

void write_time(std::string_view key, Time at, JsonWriter& json) {
  json.key(key).fixed(at.ns / milliseconds(1).ns, kMilli);
}

void write_domain(std::string_view domain, JsonWriter& json) {
  if (domain.empty()) return;
  const std::size_t slash = domain.find('/');
  json.key("domain").open_object(JsonWriter::Shape::Flat);
  json.key("fault_domain").open_object(JsonWriter::Shape::Flat);
  const auto write_place = [&](std::string_view key, std::string_view name) {
    json.key(key).open_object(JsonWriter::Shape::Flat);
    json.key("name").text(name);
    json.close();
  };
  write_place("region", domain.substr(0, slash));
  if (slash != std::string_view::npos) write_place("zone", domain.substr(slash + 1));
  json.close();
  json.close();
}

void write_attributes(const Attributes& attributes, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  for (const Attribute& attribute : attributes.list) {
    // A JSON key must be unique. If several attributes have the same name, show only the first,
    // which is the one that takes effect.
    if (attributes.find(attribute.name.view()) != &attribute) continue;
    const std::string text = to_string(attribute);
    if (attribute.kind == AttributeKind::Scalar) {
      json.key(attribute.name.view()).fixed(attribute.scalar.milli, kMilli);
    } else {
      json.key(attribute.name.view()).text(text.substr(text.find(':') + 1));
    }
  }
  json.close();
}

// The build fields are empty, because a build of Meseta does not record its time or user. They are
// written only because tools expect the keys.
void write_version(JsonWriter& json) {
  json.key("version").text(api::kMesosVersion);
  json.key("meseta_version").text(MESETA_VERSION);
  json.key("build_date").text("");
  json.key("build_time").number(0);
  json.key("build_user").text("");
}

void write_framework_settings(const FrameworkInfo& info, JsonWriter& json) {
  json.key("principal").text(info.principal.view());
  json.key("checkpoint").boolean(info.checkpoint);
  json.key("failover_timeout").fixed(info.failover_timeout / milliseconds(1), kMilli);
  if (info.roles.size() == 1) json.key("role").text(info.roles.front().view());
  json.key("roles").open_array(JsonWriter::Shape::Flat);
  for (const Text& role : info.roles) json.text(role.view());
  json.close();
}

void write_fields(const api::JsonFields& fields, JsonWriter& json) {
  for (const api::JsonField& field : fields) json.key(field.name).raw(field.json);
}

HttpResponse readiness(bool ready, const std::string& why_not) {
  if (!ready) return refused(503, why_not);
  return {.headers = {{"Content-Type", "text/plain"}}, .body = "ok\n"};
}

void StateCounts::write_nonzero(JsonWriter& json) const {
  for (std::size_t i = 0; i < counts_.size(); ++i) {
    if (counts_[i] > 0) json.key(to_string(static_cast<TaskState>(i))).number(counts_[i]);
  }
}

void StateCounts::write(JsonWriter& json) const {
  for (int i = 0; i < kTaskStates; ++i) {
    json.key(to_string(static_cast<TaskState>(i))).number(counts_[static_cast<std::size_t>(i)]);
  }
}

}  // namespace meseta
