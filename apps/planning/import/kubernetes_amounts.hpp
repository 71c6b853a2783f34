// Amounts maps Kubernetes resource names to quantities. Memory, storage and huge pages are in
// bytes, and all other resources are in thousandths. Quantities are rounded to the units of a
// scenario only once, after all sums have been computed.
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

// A bound that is larger than every amount that is read. Multiplying it by 1000 does not overflow.
inline constexpr std::int64_t kAmountMax = std::int64_t{1} << 52;

// Returns the amount of the resource `name`, or 0 if `amounts` does not have it.
[[nodiscard]] std::int64_t amount_in(const Amounts& amounts, const std::string& name);

// Parses a Kubernetes quantity such as `100m`, `1.5Gi` or `2e3`. Returns nullopt if the text is not
// a valid, non-negative quantity.
[[nodiscard]] std::optional<double> parse_quantity(std::string_view text);

[[nodiscard]] bool is_resource(std::string_view name);
[[nodiscard]] bool is_gpu(std::string_view name);
[[nodiscard]] bool is_in_bytes(std::string_view name);
// Returns the name that a scenario uses for a Kubernetes resource: `cpus`, `mem` or `disk`. Any
// other name is returned unchanged.
[[nodiscard]] std::string scenario_name(const std::string& name);
// Returns a name for the resource that is safe to show in an anonymous scenario. The name of an
// extended resource is replaced with a general phrase.
[[nodiscard]] std::string public_name(const std::string& name);

// Reads the quantity of the resource `name`. An extended resource is capped at kSnapshotMilliMax.
// For any other resource, a quantity above the maximum is an error.
[[nodiscard]] std::int64_t read_amount(std::string_view name, Field quantity);
[[nodiscard]] Amounts read_amounts(Field quantities);
// read_limit() and read_limits() cap every resource at its maximum without an error, because a huge
// limit is a way to say that there is no limit.
[[nodiscard]] std::int64_t read_limit(std::string_view name, Field quantity);
[[nodiscard]] Amounts read_limits(Field quantities);
void raise_amounts(Amounts& to, const Amounts& least);
void add_amounts(Amounts& to, const Amounts& more);

enum class Rounding : std::uint8_t { Down, Up };
// Converts an amount to thousandths of the unit that a scenario uses for the resource.
[[nodiscard]] std::int64_t scenario_milli(std::string_view name, std::int64_t amount,
                                          Rounding rounding);

// Formats the CPU, memory and disk in `amounts`, rounded up, as in `cpus:0.1;mem:200`. Returns an
// empty string if all three are 0.
[[nodiscard]] std::string scenario_text(const Amounts& amounts);

// The resources in the spec of a pod.
struct PodResources {
  struct Container {
    enum class Kind : std::uint8_t { Init, Sidecar, Main };

    std::string name;
    Kind kind = Kind::Main;
    Amounts requests;
    Amounts limits;

    friend bool operator==(const Container&, const Container&) = default;
  };

  [[nodiscard]] static PodResources read(Field spec);
  // Returns a copy with the requests that the pod holds during an in-place resize, according to the
  // pod's `status`.
  [[nodiscard]] PodResources resized(Field status) const;

  // These two functions return the requests and the limits of the whole pod, without the overhead.
  [[nodiscard]] Amounts total_requests() const;
  [[nodiscard]] Amounts total_limits() const;
  // Returns the amounts that kube-scheduler counts for the pod: its requests plus its overhead.
  [[nodiscard]] Amounts scheduled() const;
  // Returns the extra amounts that kube-scheduler assumes, when it scores nodes, for containers
  // that request no CPU or no memory.
  [[nodiscard]] Amounts assumed() const;

  std::vector<Container> containers;  // The pod's containers, in the order in which they start.
  Amounts requests;  // `requests` and `limits` are the pod-level values from `spec.resources`.
  Amounts limits;
  Amounts overhead;
};

}  // namespace meseta::planning::kubernetes
