#include "modules/loader/guarded_policy.hpp"

#include <algorithm>
#include <utility>

#include "engine/allocator/victim_policy.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

class GuardedPolicy final : public AllocationPolicy, public VictimPolicy {
 public:
  GuardedPolicy(const LoadedModule& from, std::unique_ptr<AllocationPolicy> policy,
                Decisions decisions, VictimPolicy* victims, PolicyFailed failed)
      : name_(from.name),
        library_(from.shared_library),
        policy_(std::move(policy)),
        decisions_(decisions),
        victims_(victims),
        failed_(std::move(failed)) {}

  [[nodiscard]] Decisions decisions() const override { return decisions_; }

  Result<Rank> rank_client(const PolicyClient& client) override {
    return rank("rank_client()", [&] { return policy_->rank_client(client); });
  }
  Result<Rank> rank_agent(const PolicyAgent& agent, const Resources& free,
                          const PolicyTask* task) override {
    return rank("rank_agent()", [&] { return policy_->rank_agent(agent, free, task); });
  }
  Result<bool> admits(const Text& role, const Text& framework, const PolicyAgent& agent) override {
    auto admitted =
        call_module("admits()", [&] { return policy_->admits(role, framework, agent); });
    if (!admitted) failed_(name_, admitted.error().message);
    return admitted;
  }
  [[nodiscard]] bool ranks_victims() const override { return victims_ != nullptr; }
  Result<Rank> rank_victim(const PolicyVictim& victim, const PolicyAgent& agent) override {
    return rank("rank_victim()", [&] { return victims_->rank_victim(victim, agent); });
  }

 private:
  template <class Call>
  Result<Rank> rank(const char* function, Call call) {
    Result<Rank> rank = call_module(function, call);
    const auto valid = [](const Ratio& key) { return key.valid(); };
    if (rank && !std::all_of(rank->keys.begin(), rank->keys.end(), valid)) {
      rank = refuse(std::string(function) + " returned a Ratio that is not valid()");
    }
    if (!rank) failed_(name_, rank.error().message);
    return rank;
  }

  std::string name_;
  // Declared before `policy_`, so that the library is still loaded when the policy's destructor
  // runs.
  std::shared_ptr<SharedLibrary> library_;
  std::unique_ptr<AllocationPolicy> policy_;
  Decisions decisions_;
  // Points to the same object as `policy_` if that policy ranks victims. Otherwise null.
  VictimPolicy* victims_;
  PolicyFailed failed_;
};

}  // namespace

Result<std::unique_ptr<AllocationPolicy>> make_guarded_policy(const LoadedModule& from,
                                                              PolicyFailed failed) {
  auto policy = from.create<AllocationPolicy>();
  if (!policy) return policy;
  const auto decisions = call_module("decisions()", [&]() -> Result<AllocationPolicy::Decisions> {
    return (*policy)->decisions();
  });
  TRY(decisions);
  const auto victims = call_module(
      "ranks_victims()", [&]() -> Result<VictimPolicy*> { return victim_policy_of(**policy); });
  TRY(victims);
  return std::make_unique<GuardedPolicy>(from, *std::move(policy), *decisions, *victims,
                                         std::move(failed));
}

}  // namespace meseta
