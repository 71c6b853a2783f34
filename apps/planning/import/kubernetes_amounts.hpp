// Amounts is resources by their names in Kubernetes: bytes for memory, storage and huge pages, and
// thousandths for all others. They are rounded to the units of a scenario once, after all sums.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/kubernetes_field.hpp"

namespace meseta::planning::kubernetes {

using Amounts = std::map<std::string, std::int64_t>;

// Above each amount that is read. It can be multiplied by 1000.
inline constexpr std::int64_t kAmountMax = std::int64_t{1} << 52;

// 0 if it is missing.
[[nodiscard]] std::int64_t amount_in(const Amounts& amounts, const std::string& name);

// `100m`, `1.5Gi`, `2e3`. No value for another text.
[[nodiscard]] std::optional<double> parse_quantity(std::string_view text);

[[nodiscard]] bool is_resource(std::string_view name);
[[nodiscard]] bool is_gpu(std::string_view name);
[[nodiscard]] bool is_in_bytes(std::string_view name);
// `cpus`, `mem`, `disk`, or the same name.
[[nodiscard]] std::string scenario_name(const std::string& name);
// For a text that an anonymous scenario can have.
[[nodiscard]] std::string public_name(const std::string& name);

// An extended resource is cut off at kSeenMilliMax. More of another one is refused.
[[nodiscard]] std::int64_t read_amount(std::string_view name, Field quantity);
[[nodiscard]] Amounts read_amounts(Field quantities);
// These cut off each resource, as a huge limit is a way to set none.
[[nodiscard]] std::int64_t read_limit(std::string_view name, Field quantity);
[[nodiscard]] Amounts read_limits(Field quantities);
void raise_amounts(Amounts& to, const Amounts& least);
void add_amounts(Amounts& to, const Amounts& more);

enum class Rounding : std::uint8_t { Down, Up };
// Thousandths of the unit of a scenario.
[[nodiscard]] std::int64_t scenario_milli(std::string_view name, std::int64_t amount,
                                          Rounding rounding);

// Its `cpus`, `mem` and `disk`, rounded up, as in `cpus:0.1;mem:200`. Empty if all are 0.
[[nodiscard]] std::string scenario_text(const Amounts& amounts);

// The resources in the spec of a pod.
struct PodResources {
  struct Container {
    enum class Sort : std::uint8_t { Init, Sidecar, Main };

    std::string name;
    Sort sort = Sort::Main;
    Amounts requests;
    Amounts limits;

    friend bool operator==(const Container&, const Container&) = default;
  };

  [[nodiscard]] static PodResources read(Field spec);
  // With the requests that a pod with this status holds during a resize.
  [[nodiscard]] PodResources resized(Field status) const;

  // Both are without the overhead.
  [[nodiscard]] Amounts total_requests() const;
  [[nodiscard]] Amounts total_limits() const;
  // What the scheduler counts.
  [[nodiscard]] Amounts scheduled() const;
  // What its scores add for containers that request no CPU or no memory.
  [[nodiscard]] Amounts assumed() const;

  std::vector<Container> containers;  // In the order in which they start.
  Amounts requests;                   // Of the whole pod, like the next.
  Amounts limits;
  Amounts overhead;
};

}  // namespace meseta::planning::kubernetes
