// run_agents() is the simulation of many remote agents in one process. Each has a connection of its
// own, registers and answers pings. Their tasks have no processes.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "backends/linux/io/net/caller.hpp"

namespace meseta::bench {

struct FarAgents {
  std::vector<std::string> masters;  // HOST:PORT of each.
  Caller caller = {};
  std::uint32_t first = 0;  // In the name of the first agent.
  std::uint32_t number = 0;
  std::string resources;
  bool report_use = true;  // For that each looks at all its tasks in each second.
};

// Calls `registered` when all agents are registered. Does not return.
void run_agents(const FarAgents& agents, const std::function<void()>& registered);
// For one master at this port of 127.0.0.1, without TLS.
void run_agents(std::uint16_t master, std::uint32_t number, const std::function<void()>& registered,
                const char* resources = "cpus:40;mem:1024");

}  // namespace meseta::bench
