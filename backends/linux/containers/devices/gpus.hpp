// Gpus are the cards of an agent that isolates them.
//
// The master chooses card numbers for each task. Which cards there are is settled when the agent
// starts. What a container needs for one is read at each launch: a new driver has other libraries.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/devices/card_numbers.hpp"
#include "backends/linux/containers/devices/cdi_cards.hpp"

namespace meseta {

class Gpus {
 public:
  struct Options {
    CdiSearch search;
    std::vector<std::string> names;  // `NAME` or `KIND=NAME`; empty: all cards.
    std::string numbers_file;        // See CardNumbers.
    bool in_use = false;             // Containers of an earlier process still run.
  };
  // A missing card is an error at the first start of an agent. Later starts leave the card out.
  [[nodiscard]] static Result<Gpus> find(Options options);

  [[nodiscard]] const std::set<std::uint32_t>& numbers() const { return numbers_; }
  [[nodiscard]] const std::string& kind() const { return search_.kind; }
  // Why some cards are not offered. Empty: all are.
  [[nodiscard]] const std::string& problem() const { return problem_; }

  enum class Reach : std::uint8_t { Allocated, AllCards };
  // Without a cgroup. It has the variables of single cards only for `Allocated`, as they cannot be
  // changed later. Any thread may call it.
  [[nodiscard]] Result<DevicePlan> plan(const ContainerConfig& container, Reach reach) const;

 private:
  // Null if there is no such card now.
  [[nodiscard]] CdiCard* present_card(std::uint32_t number, std::vector<CdiCard>& cards) const;

  CdiSearch search_;
  CardNumbers known_;
  std::set<std::uint32_t> numbers_;
  std::set<DeviceNumber> guarded_;
  std::string problem_;
};

// The rules for the container while it has these cards, as far as they are in its plan.
[[nodiscard]] DeviceRules rules_with(const DevicePlan& plan,
                                     const std::vector<std::uint32_t>& cards);

// Refused: a running container cannot get one of these cards.
[[nodiscard]] Result<void> check_cards(const ContainerPlan& plan,
                                       const std::vector<std::uint32_t>& cards);

// Gives a running container those of these cards that it can get, and no others. Refused: it has
// to end.
[[nodiscard]] Result<void> change_cards(const ContainerPlan& plan,
                                        const std::vector<std::uint32_t>& cards);

}  // namespace meseta
