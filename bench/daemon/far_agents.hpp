// run_agents() is the simulation of many remote agents in one process. Each has a connection of its
// own, registers and answers pings. Their tasks have no processes.
#pragma once

#include <cstdint>
#include <functional>

namespace meseta::bench {

// Calls `registered` when all agents are registered. Does not return.
void run_agents(std::uint16_t master, std::uint32_t number, const std::function<void()>& registered,
                const char* resources = "cpus:40;mem:1024");

}  // namespace meseta::bench
