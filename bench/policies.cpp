// What does an allocation decision cost with the policy of a module, beside the built-in one?
//
//     build/bench/policies [--tiny]       from the root of the repository
//
// All three decide by dominant shares, so their digests must be equal. There are 200 frameworks in
// 20 roles. In each round all agents are offered, and the offers are taken back. Only the run is
// timed. A decision is the choice of the client for one agent, with its grant.
#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "bench/allocator/stopwatch.hpp"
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
      : name(policy), allocator_({.policy_maker = process_modules().policy_maker(policy)}) {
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

  void round() {
    now_ = now_ + seconds(1);
    grants_.clear();
    const Spent spent = timed([&] { allocator_.run(now_, grants_); });
    samples_.push_back(static_cast<double>(spent.cpu_ns) / static_cast<double>(grants_.size()));
    for (const Grant& grant : grants_) {
      digest.fold(grant.framework.word());
      allocator_.recall(grant.framework, grant.role, grant.agent, grant.resources, now_);
    }
  }

  double median_ns() {
    std::sort(samples_.begin(), samples_.end());
    return samples_[samples_.size() / 2];
  }

  std::string name;
  Digest digest;

 private:
  Allocator allocator_;
  std::vector<Grant> grants_;
  std::vector<double> samples_;
  Time now_;
};

int compare(bool tiny) {
  std::vector<LibraryRequest> libraries{{.file = BY_SHARE_MODULE, .modules = {{"by_share", {}}}}};
#ifdef LUA_MODULE
  libraries.push_back(
      {.file = LUA_MODULE, .modules = {{"meseta_lua", {{"script", "modules/policies/drf.lua"}}}}});
#endif
  CHECK(process_modules().load(libraries).has_value());
  process_modules().on_policy_failure([](const std::string&, const std::string&) { CHECK(false); });
  std::vector<std::unique_ptr<Contestant>> contestants;
  for (const std::string& policy : process_modules().policy_names()) {
    if (policy != "random")
      contestants.push_back(std::make_unique<Contestant>(policy, tiny ? 300 : 5000));
  }
  // They take turns, so that a slow minute of the computer hits all of them.
  for (int round = 0; round < (tiny ? 3 : 101); ++round) {
    for (const auto& contestant : contestants) contestant->round();
  }
  std::printf("Processor time for one decision; medians.\n\n");
  for (const auto& contestant : contestants) {
    std::printf("%-12s%8.0f ns%8.2fx\n", contestant->name.c_str(), contestant->median_ns(),
                contestant->median_ns() / contestants.front()->median_ns());
    CHECK(contestant->digest == contestants.front()->digest);
  }
  std::printf("\ndigest %s\n", contestants.front()->digest.hex().c_str());
  return 0;
}

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  const bool tiny = count == 2 && std::string_view(arguments[1]) == "--tiny";
  if (count > 1 && !tiny) {
    std::fprintf(stderr, "policies: %s: expected [--tiny]\n", arguments[1]);
    return 2;
  }
  return meseta::bench::compare(tiny);
}
