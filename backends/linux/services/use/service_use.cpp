#include "backends/linux/services/use/service_use.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "text/utc_time.hpp"

namespace meseta {

namespace {

struct UseKey {
  const char* name;
  UseFigures::Number UseFigures::*field;
  unsigned decimals;
};
constexpr std::array<UseKey, 7> kUseKeys{{{"cpus", &UseFigures::cpus, 3},
                                          {"cpus_limit", &UseFigures::cpus_limit, 3},
                                          {"throttled", &UseFigures::throttled, 3},
                                          {"memory_bytes", &UseFigures::memory, 0},
                                          {"memory_limit_bytes", &UseFigures::memory_limit, 0},
                                          {"sidecar_restarts", &UseFigures::restarts, 0},
                                          {"sidecar_memory_kills", &UseFigures::memory_kills, 0}}};

void write_use_figures(const UseFigures& figures, JsonWriter& json) {
  for (const auto& [name, field, decimals] : kUseKeys) {
    const UseFigures::Number& value = figures.*field;
    if (!value) continue;
    json.key(name);
    decimals == 0 ? json.number(*value) : json.fixed(static_cast<std::int64_t>(*value), decimals);
  }
  json.key("cpus_request").fixed(static_cast<std::int64_t>(figures.cpus_request), 3);
  json.key("memory_request_bytes").number(figures.memory_request);
}

template <class Item, class Write>
void write_use_list(const char* key, const std::vector<Item>& items, JsonWriter& json,
                    Write write_members) {
  json.key(key).open_array();
  for (const Item& item : items) {
    json.open_object(JsonWriter::Shape::Flat);
    write_members(item);
    json.close();
  }
  json.close();
}

std::uint64_t use_number_in(Json object, std::string_view key, unsigned decimals = 0) {
  constexpr double kNumberMax = 1e18;
  const double number = number_in(object, key) * std::pow(10, decimals);
  return static_cast<std::uint64_t>(std::llround(std::clamp(number, 0.0, kNumberMax)));
}

UseFigures use_figures_in(Json object) {
  UseFigures figures{.cpus_request = use_number_in(object, "cpus_request", 3),
                     .memory_request = use_number_in(object, "memory_request_bytes")};
  for (const auto& [name, field, decimals] : kUseKeys) {
    if (json_at(object, name)) figures.*field = use_number_in(object, name, decimals);
  }
  return figures;
}

ServiceUse use_from(Json object) {
  ServiceUse use{.name = text_in(object, "name"),
                 .space = text_in(object, "namespace"),
                 .framework_id = text_in(object, "framework_id"),
                 .framework = text_in(object, "framework"),
                 .measured = use_number_in(object, "measured")};
  if (use.measured > 0) use.total = use_figures_in(object);
  for (const Json one : list_in(object, "instances"))
    use.instances.push_back({text_in(one, "task"), use_figures_in(one)});
  for (const Json one : list_in(object, "volumes")) {
    use.volumes.push_back({text_in(one, "id"), use_number_in(one, "used_bytes"),
                           use_number_in(one, "size_bytes"), text_in(one, "hostname")});
  }
  for (const Json one : list_in(object, "peaks")) {
    const auto known = static_cast<std::uint32_t>(use_number_in(one, "known_seconds"));
    use.peaks.push_back({text_in(one, "companion"),
                         seconds(known),
                         {parse_utc(text_in(one, "latest")).value_or(0)},
                         use_figures_in(one)});
  }
  return use;
}

}  // namespace

void write_use(const ServiceUse& use, JsonWriter& json) {
  json.open_object();
  json.key("name").text(use.name);
  if (!use.space.empty()) json.key("namespace").text(use.space);
  json.key("framework_id").text(use.framework_id);
  json.key("framework").text(use.framework);
  json.key("measured").number(use.measured);
  if (use.total) write_use_figures(*use.total, json);
  write_use_list("instances", use.instances, json, [&](const InstanceUse& one) {
    json.key("task").text(one.task);
    write_use_figures(one.figures, json);
  });
  write_use_list("volumes", use.volumes, json, [&](const VolumeUse& one) {
    json.key("id").text(one.id);
    json.key("hostname").text(one.hostname);
    json.key("used_bytes").number(one.used);
    json.key("size_bytes").number(one.size);
  });
  write_use_list("peaks", use.peaks, json, [&](const UsePeaks& one) {
    json.key("companion").text(one.companion);
    json.key("known_seconds").number(static_cast<std::uint64_t>(one.measured_for / seconds(1)));
    json.key("latest").text(utc_text(one.latest.ns));
    write_use_figures(one.figures, json);
  });
  if (!use.history.empty()) {
    write_use_list("history", use.history, json, [&](const UsePoint& one) {
      json.key("at").text(utc_text(one.at.ns));
      write_use_figures(one.figures, json);
    });
  }
  json.close();
}

std::vector<ServiceUse> uses_from(Json answer) {
  std::vector<ServiceUse> all;
  for (const Json one : list_in(answer, "services")) all.push_back(use_from(one));
  return all;
}

}  // namespace meseta
