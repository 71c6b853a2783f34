#include "backends/linux/daemon/endpoints/operators/settings_json.hpp"

#include <cstdint>

#include "engine/base/try.hpp"
#include "engine/limiter/qps.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/json_writer.hpp"

namespace meseta {

namespace {

// Returns the rate in queries per second, with the fewest decimal places that parse_qps() converts
// back to `interval`. The digits are computed by long division.
std::string qps_text(Duration interval) {
  constexpr unsigned kDecimalsMax = 18;
  std::int64_t digits = seconds(1).ns / interval.ns;
  std::int64_t rest = seconds(1).ns % interval.ns;
  for (unsigned decimals = 0;; ++decimals) {
    std::string text = std::to_string(digits + (rest > 0 ? 1 : 0));
    if (text.size() <= decimals) text.insert(0, decimals + 1 - text.size(), '0');
    if (decimals > 0) text.insert(text.size() - decimals, ".");
    if (parse_qps(text) == interval || decimals == kDecimalsMax) return text;
    digits = digits * 10 + rest * 10 / interval.ns;
    rest = rest * 10 % interval.ns;
  }
}

}  // namespace

Result<Whitelist> parse_whitelist_json(std::string_view text) {
  const auto json = parse_json(text);
  TRY(json);
  if (json->kind == JsonValue::Kind::Null) return Whitelist();
  if (json->kind != JsonValue::Kind::Array)
    return refuse("expected an array of hostnames, or null for all agents");
  std::vector<Text> hostnames;
  for (const JsonValue& item : json->items) {
    if (item.kind != JsonValue::Kind::String) {
      return refuse("column " + std::to_string(item.column) + ": expected a hostname in quotes");
    }
    hostnames.emplace_back(item.text);
  }
  return hostnames;
}

std::string whitelist_json(const Whitelist& whitelist) {
  if (!whitelist) return "null";
  return json_array(*whitelist, [](const Text& name) { return json_quoted(name.view()); });
}

std::string rate_limits_json(const RateLimits& limits) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  json.key("limits").open_array();
  for (const RateLimit& limit : limits.limits) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("principal").text(limit.principal.view());
    if (limit.interval) json.key("qps").raw(qps_text(*limit.interval));
    if (limit.capacity) json.key("capacity").number(*limit.capacity);
    json.close();
  }
  json.close();
  if (const auto interval = limits.aggregate_default_interval)
    json.key("aggregate_default_qps").raw(qps_text(*interval));
  if (const auto capacity = limits.aggregate_default_capacity)
    json.key("aggregate_default_capacity").number(*capacity);
  json.key("soft_limit_percent").number(limits.soft_limit_percent);
  json.close();
  return text;
}

}  // namespace meseta
