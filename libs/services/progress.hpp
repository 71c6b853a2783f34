// Progress is what a scheduler knows of the waits of one service. It is not stored, so each wait
// begins again with a new scheduler.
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
  std::string remedy = {};   // Empty unless the cause was checked, and a user can act on it.
  std::string subject = {};  // What it is about, such as another service. Most kinds have none.
};

// A Misfit is the reason why an agent or a place has not taken an instance.
struct Misfit {
  enum class Kind : std::uint8_t { Rule, Resources, FullPlace, Maintenance, Ability };

  Kind kind = Kind::Rule;
  std::string why;  // It follows the name of the agent or the place, as in `n1 lacks mem`.
  std::string remedy = {};
};

// The growing delay between a failure and the next launch.
class Backoff {
 public:
  void fail(const Terms& terms, Time now);
  [[nodiscard]] Time until() const { return until_; }

 private:
  Duration delay_;
  Time until_{INT64_MIN};
};

// The images of a version on their way to one agent. See prefetch.hpp.
struct Prefetch {
  std::uint32_t version = 0;
  std::string hostname;
  std::vector<std::string> images;  // That the agent may still lack.
  std::optional<Instance> task;     // It pulls the last of them.
  Time since;                       // Of the wait for room, or for that task.
};

// An agent without a healthy instance of a service with `instances: all`. See instance_slots.hpp.
struct Vacancy {
  Time since = kTimeMax;  // Of the wait for room.
  bool updated = false;   // An update has stopped the instance there.
  bool passed = false;    // Nothing waits for it any more.
};

struct Progress {
  std::map<AgentId, Prefetch> prefetches;
  std::map<AgentId, Vacancy> vacancies;
  std::map<AgentId, Backoff> backoffs;  // With `instances: all`: of the failures on each agent.
  Time next_health_kill{INT64_MIN};     // None waits longer for the one before.
  Time stalled_since = kTimeMax;        // Its update has only waited for room since then,
  bool stalled = false;                 // and that is long ago.
  Time unoffered_since = kTimeMax;      // It has lacked instances, and seen no offer, since then.
  Time short_since = kTimeMax;          // Its offers have been too small under a limit since then.
  bool awaits_limits = false;           // True while it is too early to blame the agents.
  Time running_since =
      kTimeMax;              // All instances of the target have run since then, healthy or not.
  bool has_started = false;  // True if that has lasted for `healthy_for`.
};

}  // namespace meseta::services
