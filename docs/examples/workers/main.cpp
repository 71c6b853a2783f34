// A framework that keeps five workers running. Each worker ends after a minute. The policy
// `careless` has a mistake that `check` finds, `careful` has not: see docs/frameworks/policies.md.
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "cli/meseta.hpp"
#include "engine/resources/text_form.hpp"
#include "model/workload/custom_policies.hpp"
#include "model/workload/task_script.hpp"

using meseta::AgentId;
using meseta::Calls;
using meseta::Offer;
using meseta::Resources;
using meseta::StatusUpdate;
using meseta::TaskInfo;
using meseta::TaskState;
using meseta::Text;
using meseta::Time;

namespace {

class Careless : public meseta::SchedulerPolicy {
 public:
  void offered(std::span<const Offer> offers, Time, Calls& calls) override {
    for (const Offer& offer : offers) {
      if (workers_.size() == kWorkers || !offer.resources.contains(each_)) {
        calls.decline({.offers = {offer.id}});
        continue;
      }
      const Text name("worker-" + std::to_string(++launched_));
      workers_[name] = {.agent = offer.agent, .runs = false};
      const TaskInfo task{.name = name,
                          .agent = offer.agent,
                          .resources = meseta::make_ref(each_),
                          .payload = meseta::encode({.runs = meseta::minutes(1)})};
      calls.accept(meseta::launch_on({offer.id}, {meseta::make_ref(task)}));
    }
  }

  void update(const StatusUpdate& status, Time, Calls& calls) override {
    const auto worker = workers_.find(status.task);
    if (is_terminal(status.state) || status.state == TaskState::Unreachable ||
        status.state == TaskState::Unknown) {
      workers_.erase(status.task);  // offered() starts another one.
    } else if (worker == workers_.end()) {
      calls.kill(status.task, status.agent);  // It has been replaced.
    } else if (status.state == TaskState::Running) {
      worker->second.runs = true;
    }
  }

  std::vector<meseta::Reconcile::Claim> claims() const override {
    std::vector<meseta::Reconcile::Claim> tasks;
    for (const auto& [name, worker] : workers_) {
      if (worker.runs) tasks.push_back({name, worker.agent});
    }
    return tasks;
  }

  std::string unsettled() const override {
    for (const auto& [name, worker] : workers_) {
      if (!worker.runs) return "not running yet: " + name.str();
    }
    return "";
  }

 protected:
  struct Worker {
    AgentId agent;
    bool runs = false;
  };
  static constexpr std::size_t kWorkers = 5;

  const Resources each_ = *meseta::parse_resources("cpus:1;mem:100");
  std::map<Text, Worker> workers_;  // Launched and not ended.
  int launched_ = 0;
};

class Careful final : public Careless {
 public:
  std::vector<meseta::Reconcile::Claim> claims() const override {
    std::vector<meseta::Reconcile::Claim> tasks;
    for (const auto& [name, worker] : workers_) tasks.push_back({name, worker.agent});
    return tasks;
  }
};

}  // namespace

int main(int argc, char** argv) {
  meseta::add_policy("careless", [] { return std::make_unique<Careless>(); });
  meseta::add_policy("careful", [] { return std::make_unique<Careful>(); });
  return meseta::cli::run_meseta(argc, argv);
}
