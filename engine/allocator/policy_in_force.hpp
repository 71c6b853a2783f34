// PolicyInForce wraps an allocator's AllocationPolicy. It forwards calls to the policy until the
// policy returns an error, and returns the default answers from then on.
#pragma once

#include <memory>
#include <utility>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/allocator/victim_policy.hpp"

namespace meseta {

class PolicyInForce {
 public:
  // If `maker` is null, there is no policy, and all functions return the default answers.
  explicit PolicyInForce(const AllocationPolicyMaker* maker)
      : policy_(maker == nullptr ? nullptr : maker->make()) {
    if (!policy_) return;
    decisions_ = policy_->decisions();
    victims_ = victim_policy_of(*policy_);
  }

  [[nodiscard]] const AllocationPolicy::Decisions& decisions() const { return decisions_; }

  [[nodiscard]] Rank rank_client(const PolicyClient& client) {
    if (decisions_.rank_client) {
      if (const Result<Rank> rank = policy_->rank_client(client)) return *rank;
      fail();
    }
    return {{client.share}};
  }
  [[nodiscard]] Rank rank_agent(const PolicyAgent& agent, const Resources& free,
                                const PolicyTask* task) {
    if (decisions_.rank_agent) {
      if (const Result<Rank> rank = policy_->rank_agent(agent, free, task)) return *rank;
      fail();
    }
    return {};
  }
  [[nodiscard]] bool admits(const Text& role, const Text& framework, const PolicyAgent& agent) {
    if (decisions_.admits) {
      if (const Result<bool> admitted = policy_->admits(role, framework, agent)) return *admitted;
      fail();
    }
    return true;
  }
  [[nodiscard]] bool ranks_victims() const { return victims_ != nullptr; }
  [[nodiscard]] Rank rank_victim(const PolicyVictim& victim, const PolicyAgent& agent) {
    if (victims_ != nullptr) {
      if (const Result<Rank> rank = victims_->rank_victim(victim, agent)) return *rank;
      fail();
    }
    return {};
  }

  // Returns true if a policy that could withhold agents from clients has failed, and no allocation
  // run has offered these agents since then.
  [[nodiscard]] bool withheld() const { return withheld_; }
  [[nodiscard]] bool take_withheld() { return std::exchange(withheld_, false); }

 private:
  void fail() {
    withheld_ = decisions_.admits;
    decisions_ = {};
    victims_ = nullptr;
  }

  std::unique_ptr<AllocationPolicy> policy_;
  VictimPolicy* victims_ = nullptr;
  AllocationPolicy::Decisions decisions_;
  bool withheld_ = false;
};

}  // namespace meseta
