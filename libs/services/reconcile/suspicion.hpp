// Suspicion is the rule that says whether a failure is the agent's or the version's, and which
// agents a service then avoids.
//
//     a launch fails --+-- the version runs or starts elsewhere --> the agent's: none counts
//                      +-- it fails on three agents, or on all ---> the version's: each counts
//
//  1. A failure after the start always counts.
//  2. An agent is a suspect for kFirstSuspicion after its first failure, and for twice as long
//     after each further one. It gets an instance only if no other agent has room.
//  3. So a launch that fails on a suspect shows that all agents with room were tried.
//  4. The backoff begins only when three agents have failed, or all agents with room.
//  5. For a job it is enough that an instance of the run has started elsewhere.
//  6. An instance with a slot cannot try another agent. Its failure counts unless the version runs
//     elsewhere, or `instances: all` has other agents to try. Then only its agent has a backoff.
//     But an instance gives up a folder or a volume on which nothing has ever run.
//  7. With `instances: all`, a failure that counts delays only the next launch on its own agent.
#pragma once

#include <set>
#include <string>

#include "services/state.hpp"

namespace meseta::services {

inline constexpr Duration kFirstSuspicion = minutes(5);
inline constexpr Duration kSuspicionMax = hours(1);

// The program of the instance has started.
void note_start(Service& service, const Instance& instance);

// The instance has failed before its program started. review_failures() must follow.
void note_failed_launch(Service& service, const Instance& instance, std::string why, Time now);

// The same for a task that only its agent can run. Returns false if that has counted as a failure.
bool note_failed_on_own_agent(Service& service, const Instance& instance, std::string why,
                              Time now);
// For an instance on an unused volume whose agent has reported a failed launch. A timeout is no
// proof. `has_choice`: another agent may take the volume. note_failed_launch() must follow.
void abandon_unused_volume(Service& service, const Instance& failed, bool has_choice);
// The agent has not made a new volume in time.
void note_failed_volume(Service& service, const DataVolume& volume, Time now);
// Returns when the failures that have counted no longer delay a launch on this agent.
[[nodiscard]] Time backoff_end(const Service& service, AgentId agent);
// No such task is launched on the agent before this time.
[[nodiscard]] Time retry_time(const Service& service, AgentId agent);
// The instance has failed after its start. That only makes a suspect, and the caller counts it.
void note_failed_program(Service& service, const Instance& instance, Time now);

// Counts the failures that are the version's, and ends suspicions. Returns when the next one ends.
[[nodiscard]] Time review_failures(Service& service, Time now);

// Whether launches must wait. The instances that are starting will show whether the version works.
[[nodiscard]] bool awaits_starts(const Service& service);

// Null unless the next instance should avoid this agent.
[[nodiscard]] const Suspect* suspect_of(const Service& service, AgentId agent);

// The agents on which a launch of any service has failed, unless its version was to blame.
[[nodiscard]] std::set<AgentId> failing_agents(const State& state);

// Such as `avoids node-1: the disk is full`. Empty if no launch has failed in this way.
[[nodiscard]] std::string suspicion_text(const Service& service);

}  // namespace meseta::services
