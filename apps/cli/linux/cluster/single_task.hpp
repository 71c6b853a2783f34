// SingleTask is a framework that runs one task, and prints the output of the task.
//
// It accepts the first offer that is large enough, and follows the output until the task ends. If
// the connection to the master is lost, it tries to reconnect until its failover timeout is over.
//
// A master that preempts gets a demand, so that it can make room, and go on lending the guarantee.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <thread>

#include "api/client_task.hpp"
#include "backends/linux/services/common/remote_framework.hpp"
#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

class SingleTask final : private SchedulerPolicy {
 public:
  struct Options {
    FrameworkInfo framework;
    bool one_agent = false;  // The cluster has a single agent, so no offer will be larger.
  };

  SingleTask(MasterQuery masters, api::DescribedTask task, Options options);
  ~SingleTask() override { finish_output(); }

  // Returns the exit status: the one of the task, or 128 and the number of the signal that ended
  // the task or this program. A positive result of `take_signal` kills the task.
  Result<int> run(const std::function<int()>& take_signal);

 private:
  void started(Time now, Calls& calls) override;
  void subscribed(FrameworkId framework, Time now, Calls& calls) override;
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;
  void disconnected(Time now, Calls& calls) override;
  void woken(Time now, Calls& calls) override;

  void ask(Calls& calls);
  void ask_for_all(Calls& calls);
  void warn_once(const std::string& warning);
  [[nodiscard]] bool launch(const Offer& offer, Calls& calls);
  [[nodiscard]] Result<void> check_progress() const;
  void report_waiting() const;
  [[nodiscard]] int finish();
  void tear_down();
  void finish_output();
  void follow(MasterQuery masters, const std::string& framework, const std::string& agent);

  std::shared_ptr<MasterQuery> masters_;  // Without a subscription, another thread uses it.
  api::DescribedTask task_;
  Options options_;
  Reactor reactor_;
  RemoteFramework framework_;
  std::string offered_;  // The resources of the latest offer that was too small.
  std::set<std::string> warned_;
  bool demands_ = false;
  bool launched_ = false;
  int interrupted_ = 0;  // The signal.
  std::string loss_;     // How the latest subscription has ended.
  Time lost_at_;
  std::optional<StatusUpdate> end_;
  std::thread follower_;
  std::atomic<bool> ended_ = false;
};

}  // namespace meseta::cli
