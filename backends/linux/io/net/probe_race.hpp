// A probe race is one blocking search for the leader among a list of masters.
//
// The first master is probed with a head start, so usually no other master is asked. After the head
// start, all masters are probed at once, and so is any master to which they redirect. While some
// master has not answered, the other masters are probed repeatedly. The race ends when a master
// takes requests, when all masters have declined, or when the time limit is reached.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/io/net/master_probe.hpp"

namespace meseta {

struct ProbedMaster {
  std::string address;
  ProbeAnswer answer = {.why = "timed out"};  // The result of the latest probe of this master.
  bool silent = true;

  // Returns true if the search should end at this master. Either it is the leader, or it will give
  // its own answer to the request, because it is a Mesos master or rejects the credential.
  [[nodiscard]] bool takes_requests() const {
    return answer.status != 0 && answer.status != 307 && answer.status < 500;
  }
};

// Runs a probe race for at most `limit`. Returns only the master that takes requests if one is
// found, and all probed masters otherwise.
[[nodiscard]] std::vector<ProbedMaster> race_probes(const std::vector<std::string>& addresses,
                                                    const Caller& caller, Duration limit);

}  // namespace meseta
