// A Suspect is an agent on which an instance of a service has failed. suspicion.hpp has the rules.
//
// Suspects are not stored. A new scheduler learns them again, at the price of one launch for each.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "services/instance.hpp"

namespace meseta::services {

struct Suspect {
  enum class Blame : std::uint8_t {
    Open,     // The program has not started there, and nowhere else since.
    Agent,    // It has not started there, but elsewhere.
    Version,  // It has failed after its start, or has started nowhere. Other versions may work.
  };

  std::string hostname;
  std::string why;
  std::uint32_t version = 0;
  Blame blame = Blame::Open;
  std::uint32_t failures = 0;     // Those of instances that were launched together count once.
  std::uint64_t last_launch = 0;  // The launches up to this number were made before the failure.
  Time until;
  bool avoided = false;   // `until` has not come.
  Time retry{INT64_MIN};  // An instance that belongs to this agent is not launched before.
};

struct Suspects {
  struct Failure {
    Instance instance;
    std::string why;
  };

  std::map<AgentId, Suspect> agents;
  std::vector<Failure> failures;      // Before the start, of one version, since its latest start.
  bool exhausted = false;             // They were on three agents, or on all that have room.
  std::uint32_t failing_version = 0;  // It was blamed for such failures, and has not started since.
  // Of a job: where an instance of this run has started last, until a launch fails there too.
  AgentId started_on;
};

}  // namespace meseta::services
