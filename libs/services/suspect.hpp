// A Suspect is an agent on which an instance of a service has failed. reconcile/suspicion.hpp
// describes the rules.
//
// Suspects are not stored. A new scheduler finds them again, at the cost of one failed launch on
// each.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "services/instance.hpp"

namespace meseta::services {

struct Suspect {
  enum class Blame : std::uint8_t {
    // The blame is undecided: the program did not start on this agent, and has not started anywhere
    // else since.
    Open,
    // The agent is to blame: the program did not start on this agent, but it did start on another
    // agent.
    Agent,
    // The version is to blame: the program failed after it had started, or it started on no agent.
    // Other versions may work on this agent.
    Version,
  };

  std::string hostname;
  std::string why;
  std::uint32_t version = 0;
  Blame blame = Blame::Open;
  // The number of failures on this agent. Instances that were launched together and fail count as
  // one failure.
  std::uint32_t failures = 0;
  // The highest launch number at the time of the latest counted failure. A failure of a launch up
  // to this number is not counted again.
  std::uint64_t last_launch = 0;
  Time until;
  // True while the service avoids this agent, which is until the time `until`.
  bool avoided = false;
  // The earliest time at which an instance that can run only on this agent is launched again.
  Time retry{INT64_MIN};
};

struct Suspects {
  struct Failure {
    Instance instance;
    std::string why;
  };

  std::map<AgentId, Suspect> agents;
  // The failed launches of one version since an instance of that version last started. Failures
  // after the start are not included.
  std::vector<Failure> failures;
  // True if the launches in `failures` were on three different agents, or on all agents with enough
  // free capacity.
  bool exhausted = false;
  // The version that has been blamed for failed launches and has not started anywhere since, or 0.
  std::uint32_t failing_version = 0;
  // For a job: the agent on which an instance of the current run last started. It is cleared when a
  // launch fails on that agent too.
  AgentId started_on;
};

}  // namespace meseta::services
