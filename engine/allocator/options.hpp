// AllocatorOptions is the configuration of an allocator.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "engine/allocator/quota_check.hpp"
#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resource_name.hpp"
#include "engine/resources/role_weight.hpp"
#include "engine/resources/team_terms.hpp"

namespace meseta {

// The default and the longest duration of a filter.
inline constexpr Duration kRefuseDefault = seconds(5);
inline constexpr Duration kRefuseMax = days(365);

inline constexpr Duration kAllocationBatchMax = seconds(1);

class AllocationPolicyMaker;

struct AllocatorOptions {
  // The order of clients. See client_order.hpp for the names.
  Text policy = Text("drf");

  std::uint64_t seed = 0;  // The seed of the policy's random choices.

  // The time between two runs for declined resources. More than 0, at most 1 h. These runs are at
  // multiples of the interval since the Unix epoch (the grid).
  Duration interval = seconds(1);

  // The shortest time between two runs for new agents and released resources. From 0 to
  // kAllocationBatchMax. If absent, as in Mesos, new agents get a run at once, and released
  // resources wait for the interval.
  std::optional<Duration> batch = milliseconds(10);

  // The smallest offers to make, as alternatives. If there are none, any offer that is not empty.
  std::vector<Quantities> smallest_offers = {
      Quantities{{KnownName::Cpus, Quantity{10}}},
      Quantities{{KnownName::Mem, Quantity::whole(32)}},
  };

  // The most unreserved, non-revocable resources in one offer, so that a single client does not
  // hold a whole agent. The rest is offered to other clients.
  Limits max_offer;

  std::vector<RoleWeight> weights;

  std::vector<QuotaConfig> quotas;  // check() must accept them.

  // Resources that do not count for shares.
  std::vector<ResourceName> excluded_names;

  // Offers agents with GPUs only to frameworks with the capability GPU_RESOURCES.
  bool filter_gpu_resources = true;

  // The region of the masters. Agents in other regions are offered only to frameworks with the
  // capability REGION_AWARE. If empty, they are offered to all.
  Text region;

  // The hostnames of the agents to offer, at most kWhitelistMax. If absent, all agents are offered.
  std::optional<std::vector<Text>> whitelist;

  // The maker of a module's policy. If it is set, `policy` is only its name.
  std::shared_ptr<const AllocationPolicyMaker> policy_maker;

  // The owner preempts. Then quotas with `lend` do so, and priorities count among all roles.
  bool preemption = false;

  std::vector<TeamTerms> teams = {};  // validate_teams() must accept them.
};

// Reads a text such as `cpus:4;mem:8192`. Each amount must be more than 0. Empty: no limits.
[[nodiscard]] Result<Limits> parse_max_offer(std::string_view text);

// Reads alternatives such as `cpus:0.01|mem:32`. Each can have several amounts. Empty: any offer.
[[nodiscard]] Result<std::vector<Quantities>> parse_smallest_offers(std::string_view text);

}  // namespace meseta
