#include "planning/import/kubernetes_amounts.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "engine/resources/quantity.hpp"
#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning::kubernetes {

namespace {

constexpr std::int64_t kMebibyte = 1 << 20;

std::int64_t amount_max(std::string_view name) {
  return is_in_bytes(name) ? kSnapshotMilliMax / 1000 * kMebibyte : kSnapshotMilliMax;
}

bool resize_is_infeasible(Field status) {
  for (const Field condition : status["conditions"].items()) {
    if (condition["type"].text() == "PodResizePending")
      return condition["reason"].text() == "Infeasible";
  }
  return status["resize"].text() == "Infeasible";
}

using ContainerKind = PodResources::Container::Kind;

// Reads a container's resources. If a resource has a limit but no request, the limit is also used
// as the request.
PodResources::Container read_container(Field container, ContainerKind sort) {
  const Field resources = container["resources"];
  for (const Field part : resources.members()) {
    if (is_one_of(part.key(), {"requests", "limits", "claims"})) continue;
    part.refuse("only requests, limits and claims in resources");
  }
  PodResources::Container parsed{container["name"].scalar(), sort,
                                 read_amounts(resources["requests"]),
                                 read_limits(resources["limits"])};
  for (const auto& [name, limit] : parsed.limits) {
    if (!parsed.requests.contains(name))
      parsed.requests[name] = read_amount(name, resources["limits"][name]);
  }
  return parsed;
}

// Returns the peak of the containers' requests or limits, as selected by `part`. Init containers
// run one at a time before the main containers, whereas sidecars keep running once started.
Amounts peak_of_containers(const PodResources& pod, Amounts PodResources::Container::*part) {
  Amounts all;
  Amounts starting;
  for (const PodResources::Container& container : pod.containers) {
    if (container.kind == ContainerKind::Init) {
      Amounts own = all;
      add_amounts(own, container.*part);
      raise_amounts(starting, own);
    } else {
      add_amounts(all, container.*part);
    }
  }
  raise_amounts(all, starting);
  return all;
}

double read_any_amount(std::string_view name, Field quantity) {
  const auto number = parse_quantity(quantity.scalar());
  if (!number) quantity.refuse("a quantity such as 2, 500m or 4Gi");
  if (!is_resource(name)) {
    quantity.refuse(
        "cpu, memory, ephemeral-storage, hugepages-SIZE or a name such as nvidia.com/gpu");
  }
  // Kubernetes rounds up. The last factor prevents floating-point error in a product such as 0.007
  // * 1000 from rounding the result up by one.
  return std::ceil(number.value_or(0) * (is_in_bytes(name) ? 1 : 1000) * (1 - 0x1p-51));
}

}  // namespace

std::optional<double> parse_quantity(std::string_view text) {
  static constexpr std::pair<std::string_view, double> kSuffixes[] = {
      {"", 1},        {"n", 1e-9},    {"u", 1e-6},    {"m", 1e-3},   {"k", 1e3},     {"M", 1e6},
      {"G", 1e9},     {"T", 1e12},    {"P", 1e15},    {"E", 1e18},   {"Ki", 0x1p10}, {"Mi", 0x1p20},
      {"Gi", 0x1p30}, {"Ti", 0x1p40}, {"Pi", 0x1p50}, {"Ei", 0x1p60}};
  if (text.starts_with('+')) text.remove_prefix(1);
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || !std::isfinite(number) || number < 0) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  for (const auto& [suffix, factor] : kSuffixes) {
    if (text == suffix) return number * factor;
  }
  return std::nullopt;
}

bool is_resource(std::string_view name) {
  return name == "cpu" || is_in_bytes(name) || name.find('/') != std::string_view::npos;
}

bool is_gpu(std::string_view name) {
  return name.ends_with("/gpu") || name == "gpu.intel.com/i915";
}

bool is_in_bytes(std::string_view name) {
  return name == "memory" || name == "ephemeral-storage" || name.starts_with("hugepages-");
}

std::string scenario_name(const std::string& name) {
  if (name == "cpu") return "cpus";
  if (name == "memory") return "mem";
  return name == "ephemeral-storage" ? "disk" : name;
}

std::string public_name(const std::string& name) {
  return name.find('/') == std::string::npos || name == "count/pods" ? name
                                                                     : "an extended resource";
}

std::int64_t amount_in(const Amounts& amounts, const std::string& name) {
  const auto found = amounts.find(name);
  return found == amounts.end() ? 0 : found->second;
}

std::int64_t read_amount(std::string_view name, Field quantity) {
  const double amount = read_any_amount(name, quantity);
  if (amount <= static_cast<double>(amount_max(name))) return static_cast<std::int64_t>(amount);
  if (is_in_bytes(name)) quantity.refuse("at most 1000000000Mi");
  if (name == "cpu") quantity.refuse("at most 1000000000");
  return amount_max(name);
}

Amounts read_amounts(Field quantities) {
  Amounts amounts;
  for (const Field one : quantities.members()) {
    if (one) amounts[std::string(one.key())] = read_amount(one.key(), one);
  }
  return amounts;
}

std::int64_t read_limit(std::string_view name, Field quantity) {
  return static_cast<std::int64_t>(
      std::min(read_any_amount(name, quantity), static_cast<double>(amount_max(name))));
}

Amounts read_limits(Field quantities) {
  Amounts amounts;
  for (const Field one : quantities.members()) {
    if (one) amounts[std::string(one.key())] = read_limit(one.key(), one);
  }
  return amounts;
}

void raise_amounts(Amounts& to, const Amounts& least) {
  for (const auto& [name, amount] : least) to[name] = std::max(to[name], amount);
}

void add_amounts(Amounts& to, const Amounts& more) {
  for (const auto& [name, amount] : more) {
    std::int64_t& sum = to[name];
    sum = std::min(sum + std::min(amount, amount_max(name)), amount_max(name));
  }
}

std::int64_t scenario_milli(std::string_view name, std::int64_t amount, Rounding rounding) {
  if (!is_in_bytes(name)) return amount;
  return (amount * 1000 + (rounding == Rounding::Up ? kMebibyte - 1 : 0)) / kMebibyte;
}

std::string scenario_text(const Amounts& amounts) {
  std::vector<std::string> entries;
  for (const char* const name : {"cpu", "memory", "ephemeral-storage"}) {
    const auto found = amounts.find(name);
    if (found == amounts.end() || found->second <= 0) continue;
    entries.push_back(scenario_name(name) + ":" +
                      to_string(Quantity{scenario_milli(name, found->second, Rounding::Up)}));
  }
  return join_texts(entries, ";");
}

PodResources PodResources::read(Field spec) {
  PodResources pod{.requests = read_amounts(spec["resources"]["requests"]),
                   .limits = read_amounts(spec["resources"]["limits"]),
                   .overhead = read_amounts(spec["overhead"])};
  for (const Field container : spec["initContainers"].items()) {
    const bool is_sidecar = container["restartPolicy"].text() == "Always";
    pod.containers.push_back(
        read_container(container, is_sidecar ? ContainerKind::Sidecar : ContainerKind::Init));
  }
  for (const Field container : spec["containers"].items())
    pod.containers.push_back(read_container(container, ContainerKind::Main));
  return pod;
}

// During a resize, a container counts with the larger of its allocated and its desired requests.
PodResources PodResources::resized(Field status) const {
  PodResources pod = *this;
  for (Container& container : pod.containers) {
    if (container.kind == ContainerKind::Init) continue;
    const bool main = container.kind == ContainerKind::Main;
    for (const Field own : status[main ? "containerStatuses" : "initContainerStatuses"].items()) {
      if (!own["resources"] || own["name"].text() != container.name) continue;
      if (resize_is_infeasible(status)) container.requests.clear();
      raise_amounts(container.requests, read_amounts(own["resources"]["requests"]));
      raise_amounts(container.requests, read_amounts(own["allocatedResources"]));
    }
  }
  return pod;
}

Amounts PodResources::total_requests() const {
  Amounts all = peak_of_containers(*this, &Container::requests);
  for (const auto& [name, amount] : limits) {
    if (!all.contains(name) || name.starts_with("hugepages-")) all[name] = amount;
  }
  for (const auto& [name, amount] : requests) all[name] = amount;
  return all;
}

Amounts PodResources::total_limits() const {
  Amounts all = peak_of_containers(*this, &Container::limits);
  for (const auto& [name, amount] : limits) all[name] = amount;
  return all;
}

Amounts PodResources::scheduled() const {
  Amounts all = total_requests();
  add_amounts(all, overhead);
  return all;
}

Amounts PodResources::assumed() const {
  const auto has_both = [](const Container& one) {
    return one.requests.contains("cpu") && one.requests.contains("memory");
  };
  if (std::ranges::all_of(containers, has_both)) return {};
  PodResources filled = *this;
  for (Container& container : filled.containers)
    container.requests.insert({{"cpu", 100}, {"memory", 200 * kMebibyte}});
  Amounts more = filled.total_requests();
  for (const auto& [name, amount] : total_requests()) more[name] -= std::min(more[name], amount);
  return more;
}

}  // namespace meseta::planning::kubernetes
