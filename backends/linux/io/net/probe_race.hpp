// A probe race is one blocking search for the leader among some masters.
//
// The first master has a head start, so usually no other is asked. Then all are probed at once, and
// also those that they name. While one is silent the others are probed again. The race ends when a
// master takes requests, when all have declined, or at the limit.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/io/net/master_probe.hpp"

namespace meseta {

struct ProbedMaster {
  std::string address;
  ProbeAnswer answer = {.why = "timed out"};  // The latest.
  bool silent = true;

  // It leads, or has its own answer to a request: it is one of Mesos, or denies the credential.
  [[nodiscard]] bool takes_requests() const {
    return answer.status != 0 && answer.status != 307 && answer.status < 500;
  }
};

// The one that takes requests, or else all.
[[nodiscard]] std::vector<ProbedMaster> race_probes(const std::vector<std::string>& addresses,
                                                    const Caller& caller, Duration limit);

}  // namespace meseta
