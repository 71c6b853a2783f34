#include "planning/import/kubernetes_limit_range.hpp"

#include "engine/base/int128.hpp"
#include "planning/import/kubernetes_fact_labels.hpp"

namespace meseta::planning::kubernetes {

Labels LimitRange::read(Field range) {
  Labels fact;
  for (const Field limit : range["spec"]["limits"].items()) {
    const std::string type(limit["type"].text());
    if (!is_one_of(type, {"Container", "Pod"})) continue;
    for (const char* const key : {"min", "max"})
      encode_amounts(read_limits(limit[key]), "." + type + "." + key + ":", fact);
    for (const Field ratio : limit["maxLimitRequestRatio"].members())
      encode_amounts({{std::string(ratio.key()), read_amount("cpu", ratio)}},
                     "." + type + ".ratio:", fact);
    if (type == "Pod") continue;
    // In each list, the first key that has a value for a resource supplies the default.
    for (const char* const key : {"defaultRequest", "default", "max", "min"})
      encode_amounts(read_amounts(limit[key]), "", fact);
    for (const char* const key : {"default", "max"})
      encode_amounts(read_amounts(limit[key]), ".limit:", fact);
  }
  return fact;
}

LimitRange::Bounds::Bounds(const Labels& fact, const std::string& type)
    : least(decode_amounts(fact, "." + type + ".min:")),
      most(decode_amounts(fact, "." + type + ".max:")),
      ratios(decode_amounts(fact, "." + type + ".ratio:")) {}

LimitRange::LimitRange(const Labels& fact)
    : requests_(decode_amounts(fact, "")),
      limits_(decode_amounts(fact, ".limit:")),
      container_bounds_(fact, "Container"),
      pod_bounds_(fact, "Pod"),
      lacks_bounds_(find_label(fact, ".bounds") != nullptr) {}

void LimitRange::add_defaults(PodShape& pod) const {
  for (PodResources::Container& container : pod.resources.containers) {
    container.requests.insert(requests_.begin(), requests_.end());
    container.limits.insert(limits_.begin(), limits_.end());
  }
  if (!lacks_bounds_) return;
  pod.losses["the scenario lacks the bounds of limit ranges; import the cluster again"] =
      Errs::Optimistic;
}

std::string LimitRange::Bounds::violation(const Amounts& requests, const Amounts& limits) const {
  for (const auto& [name, bound] : least) {
    if (!requests.contains(name) || requests.at(name) < bound ||
        (limits.contains(name) && limits.at(name) < bound))
      return "has less than the minimum of " + public_name(name);
  }
  for (const auto& [name, bound] : most) {
    if (!limits.contains(name)) return "has no limit for " + public_name(name);
    if (limits.at(name) > bound || amount_in(requests, name) > bound)
      return "has more than the maximum of " + public_name(name);
  }
  for (const auto& [name, bound] : ratios) {
    const Int128 limit = amount_in(limits, name);
    if (limit == 0 || limit * 1000 > Int128{amount_in(requests, name)} * bound)
      return "exceeds the maxLimitRequestRatio of " + public_name(name);
  }
  return "";
}

std::string LimitRange::refusal(const PodResources& pod) const {
  for (const PodResources::Container& container : pod.containers) {
    const std::string why = container_bounds_.violation(container.requests, container.limits);
    if (!why.empty()) return "a limit range refuses it: a container " + why;
  }
  const std::string why = pod_bounds_.violation(pod.total_requests(), pod.total_limits());
  return why.empty() ? why : "a limit range refuses it: the pod " + why;
}

}  // namespace meseta::planning::kubernetes
