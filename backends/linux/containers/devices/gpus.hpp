// Gpus are the GPU cards of an agent that isolates GPUs.
//
// The master chooses the card numbers for each task. The set of cards is fixed when the agent
// starts. The devices and files that a container needs for a card are read again at each launch,
// because a new driver brings other libraries.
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
    // The cards to use, each as `NAME` or `KIND=NAME`. If empty, all cards are used.
    std::vector<std::string> names;
    // The path of the file that stores the numbers of the cards. See CardNumbers.
    std::string numbers_file;
    bool in_use = false;  // True if containers of an earlier agent process are still running.
  };
  // Finds the agent's cards in the CDI files. At an agent's first start, a missing card is an
  // error. At later starts, the card is only left out.
  [[nodiscard]] static Result<Gpus> find(Options options);

  [[nodiscard]] const std::set<std::uint32_t>& numbers() const { return numbers_; }
  [[nodiscard]] const std::string& kind() const { return search_.kind; }
  // Returns the reason why some cards are not offered, or an empty string if all cards are offered.
  [[nodiscard]] const std::string& problem() const { return problem_; }

  enum class Reach : std::uint8_t { Allocated, AllCards };
  // Returns the container's DevicePlan, without setting its `cgroup`. `reach` says whether the plan
  // covers only the allocated cards or all cards. The environment variables of individual cards are
  // included only for `Allocated`, because they cannot be changed after the launch. Any thread may
  // call this function.
  [[nodiscard]] Result<DevicePlan> plan(const ContainerConfig& container, Reach reach) const;

 private:
  // Returns the entry of `cards` that is the card `number`, or null if that card is currently
  // missing.
  [[nodiscard]] CdiCard* present_card(std::uint32_t number, std::vector<CdiCard>& cards) const;

  CdiSearch search_;
  CardNumbers known_;
  std::set<std::uint32_t> numbers_;
  std::set<DeviceNumber> guarded_;
  std::string problem_;
};

// Returns the device rules for a container while it has `cards`. Cards that are not in `plan` are
// ignored.
[[nodiscard]] DeviceRules rules_with(const DevicePlan& plan,
                                     const std::vector<std::uint32_t>& cards);

// Returns an error if the running container cannot be given one of `cards`.
[[nodiscard]] Result<void> check_cards(const ContainerPlan& plan,
                                       const std::vector<std::uint32_t>& cards);

// Changes the GPU cards of a running container to `cards`, as far as its plan includes them, and
// takes away all other cards. If an error is returned, the container must be stopped.
[[nodiscard]] Result<void> change_cards(const ContainerPlan& plan,
                                        const std::vector<std::uint32_t>& cards);

}  // namespace meseta
