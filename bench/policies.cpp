// What does an allocation decision cost with the policy of a module, beside the built-in one?
//
// All three decide by dominant shares, so their digests must be equal. There are 200 frameworks in
// 20 roles. In each iteration all agents are offered, and the offers are taken back. Only the run
// is timed. A decision is the choice of the client for one agent, with its grant.
#include <string>
#include <vector>

#include "bench/parts.hpp"
#include "engine/allocator/allocator.hpp"
#include "engine/base/check.hpp"
#include "engine/base/digest.hpp"
#include "engine/resources/text_form.hpp"
#include "modules/loader/modules.hpp"

namespace meseta::bench {
namespace {

constexpr std::uint32_t kFrameworks = 200;
constexpr std::uint32_t kRoles = 20;

class Contestant {
 public:
  Contestant(const std::string& policy, std::uint32_t agents)
      : allocator_({.policy_maker = process_modules().policy_maker(policy)}) {
    CHECK(process_modules().check_policy(policy).has_value());
    for (std::uint32_t i = 0; i < agents; ++i) {
      const std::string total = "cpus:" + std::to_string(8 + i % 7) +
                                ";mem:" + std::to_string(30'000 + i % 11 * 1000) + ";disk:100000";
      allocator_.add_agent({1, i}, *parse_resources(total), now_);
    }
    for (std::uint32_t i = 0; i < kFrameworks; ++i) {
      const Text role("role-" + std::to_string(i % kRoles));
      allocator_.add_framework(
          {.framework = {1, i}, .name = Text(std::to_string(i)), .roles = {&role, 1}});
    }
  }

  void offer_all() {
    now_ = now_ + seconds(1);
    allocator_.run(now_, grants_);
  }

  // Returns the number of offers.
  std::size_t take_back() {
    for (const Grant& grant : grants_) {
      digest.fold(grant.framework.word());
      allocator_.recall(grant.framework, grant.role, grant.agent, grant.resources, now_);
    }
    const std::size_t offers = grants_.size();
    grants_.clear();
    return offers;
  }

  Digest digest;

 private:
  Allocator allocator_;
  std::vector<Grant> grants_;
  Time now_;
};

void decide(benchmark::State& state, const std::string& policy) {
  const auto agents = static_cast<std::uint32_t>(state.range(0));
  Contestant contestant(policy, agents);
  while (state.KeepRunning()) {
    contestant.offer_all();
    state.PauseTiming();
    CHECK(contestant.take_back() == agents);
    state.ResumeTiming();
  }
  Contestant built_in("drf", agents);
  for (auto i = state.iterations(); i > 0; --i) {
    built_in.offer_all();
    built_in.take_back();
  }
  CHECK(contestant.digest == built_in.digest);
  state.SetLabel(contestant.digest.hex());
  using benchmark::Counter;
  state.counters["decision"] =
      Counter(agents, Counter::kIsIterationInvariantRate | Counter::kInvert);
  state.SetComplexityN(agents);
}

void register_all(const Selection& selection) {
  std::vector<LibraryRequest> libraries{{.file = BY_SHARE_MODULE, .modules = {{"by_share", {}}}}};
#ifdef LUA_MODULE
  libraries.push_back({.file = LUA_MODULE,
                       .modules = {{"meseta_lua", {{"script", "libs/modules/policies/drf.lua"}}}}});
#endif
  CHECK(process_modules().load(libraries).has_value());
  process_modules().on_policy_failure([](const std::string&, const std::string&) { CHECK(false); });
  for (const std::string& policy : process_modules().policy_names()) {
    if (policy == "random") continue;
    selection.add(policy, decide, policy)
        ->Iterations(selection.tiny ? 3 : 30)
        ->Unit(benchmark::kMicrosecond)
        ->Complexity();
  }
}

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  return meseta::bench::run_part(
      count, arguments,
      {.of = "agents", .tiny = {300}, .usual = {500, 1'500, 5'000}, .max = 1'000'000},
      meseta::bench::register_all);
}
