// A fleet is the agents and frameworks of a large cluster, which reach their masters over TLS.
//
// play_fleet() prints a line when the agents have registered. Then it obeys the words on its input,
// and answers each with a line:
//
//     fill         the frameworks launch the tasks, evenly over the agents, and keep other offers
//     probe MS     a further framework launches short tasks for so long; prints their latencies
//     pause        before a failover: the agents stop, but for those of the probe
//     return       after a failover: the frameworks subscribe again, until each agent is offered
//     reconcile    they ask for the states of all their tasks; prints how many subscriptions ended
//
// The agents come and return a thousand at a time. They share the processors of one machine, so
// together they would take longer for their handshakes than their own timeouts allow.
//
// The probe's agents have a process of their own, so that it does not wait for the other simulated
// ones. They are the first 50, and get no lasting tasks.
#pragma once

#include <cstdint>
#include <string>

namespace meseta::bench {

struct FleetOptions {
  std::string masters;    // HOST:PORT of each, separated by commas.
  std::string authority;  // The file by which their certificate is verified.
  std::uint32_t agents = 0;
  std::uint32_t tasks = 0;
  std::uint32_t frameworks = 0;
};

// Returns at the end of its input.
void play_fleet(const FleetOptions& options);

}  // namespace meseta::bench
