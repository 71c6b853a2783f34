// PolicyInForce is an allocator's AllocationPolicy, until it fails. Then it gives the defaults.
#pragma once

#include <memory>
#include <utility>

#include "engine/allocator/allocation_policy.hpp"

namespace meseta {

class PolicyInForce {
 public:
  // Without a maker there is no policy.
  explicit PolicyInForce(const AllocationPolicyMaker* maker)
      : policy_(maker == nullptr ? nullptr : maker->make()) {
    if (policy_) decisions_ = policy_->decisions();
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

  // Whether agents that the failed policy withheld must still be offered.
  [[nodiscard]] bool withheld() const { return withheld_; }
  [[nodiscard]] bool take_withheld() { return std::exchange(withheld_, false); }

 private:
  void fail() {
    withheld_ = decisions_.admits;
    decisions_ = {};
  }

  std::unique_ptr<AllocationPolicy> policy_;
  AllocationPolicy::Decisions decisions_;
  bool withheld_ = false;
};

}  // namespace meseta
