// Progress is what the scheduler knows about the waits and timers of one service. It is not stored,
// so each wait starts from the beginning when a new scheduler takes over.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "services/instance.hpp"

namespace meseta::services {

struct Terms;
enum class ConditionKind : std::uint8_t;  // See report/condition.hpp.

// A Condition is one thing that is wrong with a service, or that the service waits for.
struct Condition {
  ConditionKind kind{};
  std::string what;
  // What a user can do about the condition. Empty unless the cause has been verified and a user can
  // act on it.
  std::string remedy = {};
  // The thing that the condition is about, such as the name of another service. Empty for most
  // kinds.
  std::string subject = {};
};

// An UnfitReason is the reason why an instance could not be placed on an agent or in a place, such
// as a zone.
struct UnfitReason {
  enum class Kind : std::uint8_t { Rule, Resources, FullPlace, Maintenance, Ability };

  Kind kind = Kind::Rule;
  // The words that follow the name of the agent or the place in a message, such as `lacks mem` in
  // `n1 lacks mem`.
  std::string why;
  std::string remedy = {};
};

// Backoff is the delay between a failure and the next launch. It doubles with each failure, up to
// Terms::backoff_max.
class Backoff {
 public:
  void fail(const Terms& terms, Time now);
  [[nodiscard]] Time until() const { return until_; }

 private:
  Duration delay_;
  Time until_{INT64_MIN};
};

// A Prefetch tracks the images of a new version that one agent pulls before its old instance is
// stopped. See reconcile/prefetch.hpp.
struct Prefetch {
  std::uint32_t version = 0;
  std::string hostname;
  std::vector<std::string> images;  // The images that the agent may still lack.
  // The task that is pulling the last item of `images`, if such a task has been launched.
  std::optional<Instance> task;
  // The time at which `task` was launched, or at which the wait for an offer to launch it began.
  Time since;
};

// A Vacancy is an agent that has no healthy instance of a service with `instances: all`. See
// reconcile/instance_slots.hpp.
struct Vacancy {
  // The time since which the agent's instance has been waiting for free capacity, or kTimeMax.
  Time since = kTimeMax;
  bool updated = false;  // True if an update has stopped the instance on this agent.
  // True if the agent is skipped, so that neither updates nor dependent services wait for its
  // instance.
  bool skipped = false;
};

struct Progress {
  std::map<AgentId, Prefetch> prefetches;
  std::map<AgentId, Vacancy> vacancies;
  // For a service with `instances: all`: a separate backoff for the failures on each agent.
  std::map<AgentId, Backoff> backoffs;
  // The latest time until which the stop of an unhealthy instance waits for the previously stopped
  // instance to be replaced.
  Time next_health_kill{INT64_MIN};
  // The time since which the service's update has done nothing but wait for free capacity, or
  // kTimeMax.
  Time stalled_since = kTimeMax;
  // True if the service's update has done nothing but wait for free capacity for at least 10
  // seconds.
  bool stalled = false;
  // The time since which the service has lacked instances without receiving any offer, or kTimeMax.
  Time unoffered_since = kTimeMax;
  // The time since which the service's offers have been too small while a quota or a team's limit
  // applies, or kTimeMax.
  Time short_since = kTimeMax;
  // True while it is too early to say whether a quota or the agents are the reason why the offers
  // are too small.
  bool awaits_limits = false;
  // The time since which all instances of the target version have been running, healthy or not, or
  // kTimeMax.
  Time running_since = kTimeMax;
  // True if all instances of the target version have been running for `update.healthy_for`, healthy
  // or not.
  bool has_started = false;
};

}  // namespace meseta::services
