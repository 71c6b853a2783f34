// A policy that launches the shortest waiting tasks first. It promises that no task waits for
// longer than `promise`: see docs/frameworks/policies.md.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "cli/meseta.hpp"
#include "model/workload/custom_policies.hpp"

using meseta::Duration;
using meseta::WaitingTask;

namespace {

class Shortest final : public meseta::TaskPolicy {
 public:
  explicit Shortest(meseta::Parameters& given)
      : patience_(given.duration("patience", {.preset = meseta::minutes(10)})),
        promise_(given.duration("promise", {.preset = meseta::minutes(30)})) {}

  void decide(meseta::Round& round) override {
    // A task that has waited for long goes before all others.
    const auto cost = [&](const WaitingTask* task) {
      if (round.now() - task->since >= patience_) return Duration{};
      return task->estimate.value_or(meseta::days(1));
    };
    std::vector<const WaitingTask*> tasks;
    for (const WaitingTask& task : round.waiting()) tasks.push_back(&task);
    std::stable_sort(tasks.begin(), tasks.end(), [&](auto a, auto b) { return cost(a) < cost(b); });
    for (const WaitingTask* task : tasks) {
      if (!round.launch(*task) && round.now() - task->since > promise_) late_ = task->name.str();
    }
  }

  std::string violated() const override {
    return late_.empty() ? "" : "task " + late_ + " waits for longer than promised";
  }

 private:
  Duration patience_;
  Duration promise_;
  std::string late_;
};

}  // namespace

int main(int argc, char** argv) {
  meseta::add_policy("shortest", [](auto& given) { return std::make_unique<Shortest>(given); });
  return meseta::cli::run_meseta(argc, argv);
}
