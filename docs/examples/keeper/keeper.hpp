// Keeper is a framework that keeps three tasks running. It has one mistake, which its test finds:
// see docs/frameworks/property_tests.md.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "engine/resources/text_form.hpp"
#include "engine/scheduler/policy.hpp"

class Keeper final : public meseta::SchedulerPolicy {
 public:
  void offered(std::span<const meseta::Offer> offers, meseta::Time, meseta::Calls& calls) override {
    for (const meseta::Offer& offer : offers) {
      if (tasks_.size() == 3 || !offer.resources.contains(each_)) {
        calls.decline({.offers = {offer.id}});
        continue;
      }
      const meseta::TaskInfo task{.name = meseta::Text("task-" + std::to_string(++launched_)),
                                  .agent = offer.agent,
                                  .resources = meseta::make_ref(each_)};
      tasks_[task.name] = offer.agent;
      calls.accept(meseta::launch_on({offer.id}, {meseta::make_ref(task)}));
    }
  }

  void update(const meseta::StatusUpdate& status, meseta::Time,
              [[maybe_unused]] meseta::Calls& calls) override {
    const bool lost = is_terminal(status.state) || status.state == meseta::TaskState::Unreachable ||
                      status.state == meseta::TaskState::Unknown;
    if (lost) tasks_.erase(status.task);  // offered() launches a replacement.
  }

  std::vector<meseta::Reconcile::Claim> claims() const override {
    std::vector<meseta::Reconcile::Claim> claims;
    for (const auto& [name, agent] : tasks_) claims.push_back({name, agent});
    return claims;
  }

  int launched() const { return launched_; }

 private:
  const meseta::Resources each_ = *meseta::parse_resources("cpus:1;mem:100");
  std::map<meseta::Text, meseta::AgentId> tasks_;  // The tasks that are launched and not lost.
  int launched_ = 0;
};
