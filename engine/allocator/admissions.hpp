// Admissions is the cache of which clients a policy admits to which agents.
//
// The policy is asked once for each pair, when the agent is examined, and again after the agent's
// facts or total have changed. An agent takes two bits for each client.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/policy_in_force.hpp"
#include "engine/allocator/taker.hpp"

namespace meseta {

class Admissions {
 public:
  explicit Admissions(PolicyInForce* policy) : policy_(policy) {}  // Null: there is none.

  // If false, all clients are admitted, and changes are not noted.
  [[nodiscard]] bool any() const { return policy_ != nullptr && policy_->decisions().admits; }

  void set_total(std::uint32_t agent, const Resources& total);
  void forget_agent(std::uint32_t agent);
  // Returns true if the client is new or has another name.
  bool set_client(ClientSlot client, const Text& role, const Text& framework);
  void drop_client(ClientSlot client);

  // Needs any(). Valid until the next call.
  [[nodiscard]] const Bits& refused(std::uint32_t agent, const AgentFacts& facts);

 private:
  struct Agent {
    Quantities total;
    Bits asked;
    Bits refused;
  };
  struct Client {
    Text role;
    Text framework;
  };

  PolicyInForce* policy_;
  std::vector<Agent> agents_;
  std::vector<Client> clients_;
  Bits known_;  // The clients that there are.
};

}  // namespace meseta
