// AllocatorPair is an allocator and an AllocatorOracle with the same history, to compare them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "engine/allocator/allocator.hpp"
#include "tests/oracles/allocator_oracle.hpp"

namespace meseta {

namespace oracles {
class OfferDiagnosisOracle;
}  // namespace oracles

struct Step {
  std::uint32_t verb = 0;
  std::uint32_t a = 0;
  std::uint32_t b = 0;
  std::uint32_t c = 0;
};

std::ostream& operator<<(std::ostream& out, const Step& step);

// It also has the list of all granted resources that were not given back.
class AllocatorPair {
 public:
  struct Held {
    oracles::AllocatorOracle::Client client;
    AgentId agent;
    Resources resources;
    bool offered = true;
  };

  struct Given {
    Duration interval = seconds(1);
    std::optional<Duration> batch;
    std::vector<Quantities> smallest = AllocatorOptions{}.smallest_offers;
    bool quotas = false;
    std::string max_offer;
  };

  explicit AllocatorPair(const Given& given);

  void apply(const Step& step);
  void check() const;
  // Compares the diagnosis for each client and agent with the oracle's. Only for one framework, as
  // it is slow. `demand` is the number of a demand.
  void check_diagnosis(std::uint32_t framework, std::uint32_t demand) const;
  [[nodiscard]] AllocatorStats stats() const { return allocator_.stats(); }

  // Both make the runs that the allocator requests. A copy of the oracle makes all others of the
  // grid, as a run also removes the filters that have ended.
  void advance(Duration by);
  void pause(bool paused);

 private:
  void check_client(oracles::OfferDiagnosisOracle& oracle, const oracles::OracleClient& client,
                    const Quantities& demand) const;
  void run_both();
  [[nodiscard]] bool knows(FrameworkId id) const { return frameworks_.count(id) > 0; }
  [[nodiscard]] bool knows(AgentId id) const { return agents_.count(id) > 0; }

  void add_or_update_agent(const Step& step);
  void set_facts(const Step& step);
  void set_whitelist(const Step& step);
  template <class Which>
  void return_all(Which&& which) {
    for (std::size_t i = held_.size(); i-- > 0;) {
      if (!which(held_[i])) continue;
      held_[i].offered ? take_back(i) : release(i);
    }
  }

  void remove_agent(AgentId id);
  void switch_agent(AgentId id, bool active);
  void drop_filters(AgentId id);
  void subscribe(const Step& step);
  void remove_framework(FrameworkId id);
  void switch_framework(FrameworkId id, bool active);
  void suppress_or_revive(const Step& step);
  void weigh(const Step& step);
  // Sets a quota if it passes check().
  void set_quota(const Step& step);
  void occupy(const Step& step);
  void refuse(std::size_t i, const Resources& resources, std::optional<Duration> span);
  void take_back(std::size_t i);
  void release(std::size_t i);
  void rescind(const Step& step);
  void recall_all();
  // Declines a whole offer, or the rest after a launch.
  void decline(const Step& step);
  void use_or_release(const Step& step);
  void convert(const Step& step);
  [[nodiscard]] std::uint64_t uses(AgentId agent, const Resource& volume) const;
  Allocator allocator_;
  oracles::AllocatorOracle oracle_;
  Duration interval_;
  std::optional<Duration> batch_;
  bool quotas_;
  Time now_ = Time{} + seconds(1000);
  std::map<AgentId, Resources> agents_;  // With their totals.
  std::map<FrameworkId, std::set<std::string>> frameworks_;
  std::vector<Held> held_;
};

}  // namespace meseta
