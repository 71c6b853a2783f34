#include "planning/import/kubernetes_quota.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "planning/import/kubernetes_fact_labels.hpp"

namespace meseta::planning::kubernetes {

namespace {

bool counts_pods(std::string_view key) { return key == "pods" || key == "count/pods"; }

std::string resource_of_key(const std::string& key) { return key.substr(key.find('.') + 1); }

Amounts read_quota_amounts(Field map) {
  Amounts found;
  for (const Field one : map.members()) {
    const std::string key = pod_quota_key(std::string(one.key()));
    if (key.empty()) continue;
    const std::int64_t amount =
        counts_pods(key) ? read_limit("cpu", one) / 1000 : read_limit(resource_of_key(key), one);
    std::int64_t& least = found.try_emplace(key, amount).first->second;
    least = std::min(least, amount);
  }
  return found;
}

bool is_in_scopes(const Selector& scopes, const PodShape& pod) {
  if (scopes.empty()) return true;
  const auto asks = [](const Amounts& some) {
    return amount_in(some, "cpu") + amount_in(some, "memory") > 0;
  };
  const bool best_effort =
      !asks(pod.resources.total_requests()) && !asks(pod.resources.total_limits());
  Labels own{{best_effort ? "BestEffort" : "NotBestEffort", ""},
             {pod.has_deadline ? "Terminating" : "NotTerminating", ""}};
  if (!pod.priority_class.empty()) own.push_back({"PriorityClass", pod.priority_class});
  if (pod.names_namespaces) own.push_back({"CrossNamespacePodAffinity", ""});
  return selects_labels(scopes, own);
}

}  // namespace

std::string pod_quota_key(const std::string& key) {
  if (key == "cpu" || is_in_bytes(key)) return "requests." + key;
  const bool counts = counts_pods(key) ||
                      is_one_of(key, {"limits.cpu", "limits.memory", "limits.ephemeral-storage"}) ||
                      (key.starts_with("requests.") && is_resource(resource_of_key(key)));
  return counts ? key : "";
}

void add_charges(Amounts& to, const Amounts& charge, std::int64_t pods) {
  for (const auto& [key, amount] : charge)
    to[key] = static_cast<std::int64_t>(
        std::clamp<Int128>(to[key] + Int128{amount} * pods, 0, kAmountMax));
}

PodQuota PodQuota::read(Field quota) {
  const Field spec = quota["spec"];
  PodQuota parsed{.hard = read_quota_amounts(spec["hard"]),
                  .used = read_quota_amounts(quota["status"]["used"])};
  for (const Field scope : spec["scopes"].items()) parsed.scopes.push_back(having(read_key(scope)));
  for (const Field one : spec["scopeSelector"]["matchExpressions"].items())
    parsed.scopes.push_back(read_expression(one, read_key(one["scopeName"])));
  return parsed;
}

PodQuota PodQuota::of_fact(const Labels& fact) {
  return {decode_amounts(fact, ".hard:"), decode_amounts(fact, ".used:"),
          decode_selector(fact, ".scope:")};
}

Labels PodQuota::fact() const {
  Labels labels;
  encode_amounts(hard, ".hard:", labels);
  encode_amounts(used, ".used:", labels);
  encode_selector(scopes, ".scope:", labels);
  return labels;
}

Amounts PodQuota::charge(const PodShape& pod) const {
  Amounts amounts;
  if (!is_in_scopes(scopes, pod)) return amounts;
  for (const auto& [key, most] : hard) {
    const std::string name = resource_of_key(key);
    std::int64_t amount = counts_pods(key) ? 1 : amount_in(pod.requests, name);
    if (key.starts_with("limits.")) {
      amount = amount_in(pod.resources.total_limits(), name);
      if (amount > 0) amount += amount_in(pod.resources.overhead, name);
    }
    if (amount > 0) amounts[key] = amount;
  }
  return amounts;
}

std::string PodQuota::refusal(const PodShape& pod) const {
  const PodResources& own = pod.resources;
  if (!own.requests.empty() || !own.limits.empty() || !is_in_scopes(scopes, pod)) return "";
  for (const auto& [key, most] : hard) {
    const std::string name = resource_of_key(key);
    if (name != "cpu" && name != "memory") continue;
    for (const PodResources::Container& container : own.containers) {
      if (!(key.starts_with("limits.") ? container.limits : container.requests).contains(name))
        return "a quota refuses it: each container must specify " + key;
    }
  }
  return "";
}

}  // namespace meseta::planning::kubernetes
