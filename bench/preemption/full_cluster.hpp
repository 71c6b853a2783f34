// FullCluster is a master whose agents are full, and a framework of the role `urgent`.
//
// Each agent has 96 CPUs and 30 tasks of 8 roles, which are up to a day old and have a port each.
// 29 have 0.5 to 4 CPUs and a priority of 0 to 3, and 16 of these have half a GPU card. The last
// one has the priority 100, and leaves only a scrap.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "engine/base/digest.hpp"
#include "engine/master/master.hpp"

namespace meseta::bench {

class FullCluster {
 public:
  static constexpr const char* kScrap = "cpus:0.25;mem:256";

  // With `lend` the role `urgent` has lent a guarantee of 10 CPUs for each agent.
  FullCluster(std::uint32_t agents, MasterOptions options, bool lend);

  void offer_scraps();  // To a framework that does not answer.
  void demand(const DemandShape& shape, std::uint32_t count);
  void next_alarm();
  // Whether room is held for all copies, or the search has failed.
  [[nodiscard]] bool decided() const;
  void end_victims();
  void launch(std::uint32_t count);  // A task on each of the next offers.
  void end_launched();

  [[nodiscard]] const MasterStats& stats() const { return master_.stats(); }
  // Returns a digest of the agents of all launches.
  [[nodiscard]] const Digest& digest() const { return digest_; }

 private:
  struct Task {
    FrameworkId framework;
    AgentId agent;
    Text name;
  };

  template <class T>
  void tell(SessionId session, T content);
  void update(const Task& task, TaskState state);

  Bodies bodies_;
  Outbox out_{bodies_};
  Master master_;
  Time now_ = Time{} + days(2);
  std::map<std::pair<std::uint32_t, std::uint64_t>, Time> alarms_;
  std::uint64_t ticket_ = 0;
  std::vector<Offer> offers_;
  std::vector<Task> victims_;
  std::vector<Task> launched_;
  Digest digest_;
};

}  // namespace meseta::bench
