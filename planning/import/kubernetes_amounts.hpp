// Amounts is resources by their names in Kubernetes: bytes for memory, storage and huge pages, and
// thousandths for all others. They are rounded to the units of a scenario once, after all sums.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "planning/import/kubernetes_field.hpp"

namespace meseta::planning::kubernetes {

using Amounts = std::map<std::string, std::int64_t>;

// `100m`, `1.5Gi`, `2e3`. No value for another text.
[[nodiscard]] std::optional<double> parse_quantity(std::string_view text);

[[nodiscard]] bool is_resource(std::string_view name);
[[nodiscard]] bool is_gpu(std::string_view name);
[[nodiscard]] bool is_in_bytes(std::string_view name);
// `cpus`, `mem`, `disk`, or the same name.
[[nodiscard]] std::string scenario_name(const std::string& name);

// An extended resource is cut off at kSeenMilliMax. More of another one is refused.
[[nodiscard]] std::int64_t read_amount(std::string_view name, Field quantity);
[[nodiscard]] Amounts read_amounts(Field quantities);
void add_amounts(Amounts& to, const Amounts& more);

enum class Rounding : std::uint8_t { Down, Up };
// Thousandths of the unit of a scenario.
[[nodiscard]] std::int64_t scenario_milli(std::string_view name, std::int64_t amount,
                                          Rounding rounding);

// Its `cpus`, `mem` and `disk`, rounded up, as in `cpus:0.1;mem:200`. Empty if all are 0.
[[nodiscard]] std::string scenario_text(const Amounts& amounts);

// What the scheduler counts for a pod. A container gets `defaults` for what it does not name.
[[nodiscard]] Amounts pod_requests(Field pod, const Amounts& defaults);
// What its scores add to these `requests` for containers that request no CPU or no memory.
[[nodiscard]] Amounts assumed_requests(Field pod, Amounts defaults, const Amounts& requests);

}  // namespace meseta::planning::kubernetes
