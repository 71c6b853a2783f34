// This file defines the IP addresses of simulated agents and containers. They are all loopback
// addresses, so a framework that connects to them never reaches another machine.
//
//     127.1.0.1 and up      agents, in the order of the scenario
//     127.128.0.0 and up    containers with a network of their own
#pragma once

#include <cstdint>
#include <string>

namespace meseta::harness {

inline constexpr std::uint32_t kFirstAgentAddress = 0x7f'01'00'01;
inline constexpr std::uint32_t kFirstContainerAddress = 0x7f'80'00'00;
inline constexpr std::uint32_t kContainerAddresses = 1U << 23U;

[[nodiscard]] inline std::string address_text(std::uint32_t address) {
  std::string text = std::to_string(address >> 24U);
  for (const unsigned shift : {16U, 8U, 0U}) text += "." + std::to_string(address >> shift & 255U);
  return text;
}

[[nodiscard]] inline std::string agent_address(std::uint32_t index) {
  return address_text(kFirstAgentAddress + index);
}

}  // namespace meseta::harness
