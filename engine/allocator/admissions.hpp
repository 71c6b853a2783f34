// Admissions caches whether the allocation policy of a module allows an agent to be offered to a
// client (a framework in one role).
//
// The policy is asked once for each pair of agent and client, when the allocator examines the
// agent. The policy is asked again after the agent's facts or total resources have changed. The
// cache needs two bits for each pair.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "engine/allocator/policy_in_force.hpp"
#include "engine/allocator/taker.hpp"

namespace meseta {

class Admissions {
 public:
  // `policy` is null if the allocator has no policy.
  explicit Admissions(PolicyInForce* policy) : policy_(policy) {}

  // Returns true if a policy decides which clients are admitted to which agents. Otherwise all
  // clients are admitted, and set_total() and set_client() do nothing.
  [[nodiscard]] bool any() const { return policy_ != nullptr && policy_->decisions().admits; }

  void set_total(std::uint32_t agent, const Resources& total);
  void forget_agent(std::uint32_t agent);
  // Records the role and the framework name of a client. Returns true if the client is new or its
  // framework name has changed, so that the policy must be asked about the client again.
  bool set_client(ClientSlot client, const Text& role, const Text& framework);
  void drop_client(ClientSlot client);

  // Returns the clients that the policy does not admit to the agent. any() must be true. The result
  // is valid until the next call.
  [[nodiscard]] const Bits& refused(std::uint32_t agent, const AgentFacts& facts);

 private:
  struct Agent {
    Quantities total;
    Bits evaluated;
    Bits refused;
  };
  struct Client {
    Text role;
    Text framework;
  };

  PolicyInForce* policy_;
  std::vector<Agent> agents_;
  std::vector<Client> clients_;
  Bits known_;  // All clients that set_client() has recorded.
};

}  // namespace meseta
