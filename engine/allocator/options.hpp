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
#include "engine/resources/team_settings.hpp"

namespace meseta {

// The default duration and the maximum duration of the filter that a declined offer creates.
inline constexpr Duration kRefuseDefault = seconds(5);
inline constexpr Duration kRefuseMax = days(365);

inline constexpr Duration kAllocationBatchMax = seconds(1);

class AllocationPolicyMaker;

struct AllocatorOptions {
  // The name of the policy that orders clients: `drf` or `random`. See client_order.hpp.
  Text policy = Text("drf");

  std::uint64_t seed = 0;  // The seed of the policy's random choices.

  // The time between two allocation runs that offer declined resources again. Must be more than 0
  // and at most 1 h. These runs happen at multiples of the interval since the Unix epoch, which the
  // allocator calls the grid.
  Duration interval = seconds(1);

  // The minimum time between two allocation runs for new agents and released resources, from 0 to
  // kAllocationBatchMax. If absent, the allocator behaves like Mesos: a new agent causes a run
  // immediately, and released resources wait for the next multiple of `interval`.
  std::optional<Duration> batch = milliseconds(10);

  // The minimum sizes of an offer. An offer must contain at least one of these alternatives. If the
  // list is empty, any offer that is not empty is made.
  std::vector<Quantities> smallest_offers = {
      Quantities{{KnownName::Cpus, Quantity{10}}},
      Quantities{{KnownName::Mem, Quantity::whole(32)}},
  };

  // The maximum amounts of unreserved, non-revocable resources in one offer. This keeps a single
  // client from holding a whole agent. The rest of the agent is offered to other clients.
  Limits max_offer;

  std::vector<RoleWeight> weights;

  // The initial quotas. They must pass check() in quota_check.hpp.
  std::vector<QuotaConfig> quotas;

  // The resources that are ignored when shares are computed.
  std::vector<ResourceName> excluded_names;

  // If true, agents with GPUs are offered only to frameworks with the capability GPU_RESOURCES.
  bool filter_gpu_resources = true;

  // The region of the masters. Agents in other regions are offered only to frameworks with the
  // capability REGION_AWARE. If empty, the regions of agents are ignored.
  Text region;

  // The hostnames of the agents to offer, at most kWhitelistMax. If absent, all agents are offered.
  std::optional<std::vector<Text>> whitelist;

  // The factory for a module's allocation policy. If this is set, `policy` only holds the name of
  // that policy.
  std::shared_ptr<const AllocationPolicyMaker> policy_maker;

  // True if the master preempts tasks. Only then do quotas with `lend` lend their guarantees, and
  // do priorities apply between different roles.
  bool preemption = false;

  std::vector<TeamSettings> teams = {};  // The initial teams. They must pass validate_teams().
};

// Parses a maximum offer size such as `cpus:4;mem:8192`. Each amount must be more than 0. An empty
// text means that there is no maximum.
[[nodiscard]] Result<Limits> parse_max_offer(std::string_view text);

// Parses alternative minimum offer sizes such as `cpus:0.01|mem:32`. Each alternative can have
// several amounts. An empty text means that there is no minimum.
[[nodiscard]] Result<std::vector<Quantities>> parse_smallest_offers(std::string_view text);

}  // namespace meseta
