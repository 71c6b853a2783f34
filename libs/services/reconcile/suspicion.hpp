// These functions decide whether the agent or the version is to blame for a failure, and which
// agents a service avoids afterwards.
//
//     a launch fails --+-- the version starts elsewhere ------> blame the agent: no failure counts
//                      +-- it fails on three agents, or all --> blame the version: each counts
//
//  1. A failure after the program has started always counts against the version.
//  2. An agent is a suspect for kFirstSuspicion after its first failure, and for twice as long
//     after each further failure. It gets an instance only if no other agent has free capacity.
//  3. So a launch that fails on a suspect shows that all agents with free capacity were tried.
//  4. The backoff begins only when launches have failed on three agents, or on all agents with free
//     capacity.
//  5. For a job, the agent is to blame if any instance of the same run has started elsewhere.
//  6. An instance with a slot cannot try another agent. Its failure counts unless the version runs
//     elsewhere, or `instances: all` has other agents to try. In these cases only its agent has a
//     backoff. However, an instance abandons a folder or a volume on which nothing has ever run.
//  7. With `instances: all`, a failure that counts delays only the next launch on the same agent.
#pragma once

#include <set>
#include <string>

#include "services/state.hpp"

namespace meseta::services {

inline constexpr Duration kFirstSuspicion = minutes(5);
inline constexpr Duration kSuspicionMax = hours(1);

// Records that the instance's program has started. This shows that the version works, so earlier
// failed launches are blamed on their agents.
void note_start(Service& service, const Instance& instance);

// Records that the instance failed before its program started. The caller must call
// update_suspects() afterwards.
void note_failed_launch(Service& service, const Instance& instance, std::string why, Time now);

// Records a failed launch of a task that can run only on its own agent. Returns false if the
// failure was counted against the version, and true if the agent will simply be tried again later.
bool note_failed_on_own_agent(Service& service, const Instance& instance, std::string why,
                              Time now);
// Marks the volume of a failed instance as unused, and deletes it if `has_choice` says that
// another agent could take the volume. Call it only if nothing has run on the volume and the agent
// has reported the failed launch, because a timeout does not prove that nothing ran. The caller
// must call note_failed_launch() afterwards.
void abandon_unused_volume(Service& service, const Instance& failed, bool has_choice);
// Records that an agent has failed to create a new volume, or has not created it in time. The
// service then avoids that agent.
void note_failed_volume(Service& service, const DataVolume& volume, Time now);
// Returns the time at which the backoff after the service's failures ends for a launch on this
// agent.
[[nodiscard]] Time backoff_end(const Service& service, AgentId agent);
// Returns the earliest time at which a task that can run only on this agent may be launched there
// again.
[[nodiscard]] Time retry_time(const Service& service, AgentId agent);
// Records that the instance failed after its program had started. This can only make the agent a
// suspect. The caller must count the failure against the version.
void note_failed_program(Service& service, const Instance& instance, Time now);

// Counts the failed launches for which the version is to blame, and ends the suspicions that have
// expired. Returns the time at which the next suspicion or backoff ends.
[[nodiscard]] Time update_suspects(Service& service, Time now);

// Returns true if further launches must wait, because launches have failed on many agents. The
// instances that are still starting will show whether the version works.
[[nodiscard]] bool awaits_starts(const Service& service);

// Returns the record of the service's failures on this agent if the next instance should avoid the
// agent. Otherwise returns null.
[[nodiscard]] const Suspect* suspect_of(const Service& service, AgentId agent);

// Returns the agents on which a launch of any service has recently failed, except where the version
// was to blame.
[[nodiscard]] std::set<AgentId> failing_agents(const State& state);

// Returns a message about the agents on which the service's launches fail, such as `avoids node-1:
// the disk is full`. Returns an empty string if there is no such agent.
[[nodiscard]] std::string suspicion_text(const Service& service);

}  // namespace meseta::services
