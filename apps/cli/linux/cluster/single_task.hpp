// SingleTask is a framework that runs one task, and prints the output of the task.
//
// It accepts the first offer that is large enough, and prints the output until the task ends. If
// the connection to the master is lost, it tries to reconnect until its failover timeout expires.
//
// If the master has preemption enabled, the framework declares its task as a demand. The master can
// then preempt other tasks to free resources for it, and does not have to pause lending the role's
// guarantee.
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
    // True if the cluster has only one agent. An offer that is too small is then an error, because
    // no later offer will be larger.
    bool one_agent = false;
  };

  SingleTask(MasterQuery masters, api::DescribedTask task, Options options);
  ~SingleTask() override { finish_output(); }

  // Runs the task and returns its exit status. If a signal ended the task or interrupted this
  // program, the status is 128 plus the signal number. `take_signal` is polled regularly, and the
  // task is killed if it returns a positive signal number.
  Result<int> run(const std::function<int()>& take_signal);

 private:
  void started(Time now, Calls& calls) override;
  void subscribed(FrameworkId framework, Time now, Calls& calls) override;
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;
  void disconnected(Time now, Calls& calls) override;
  void woken(Time now, Calls& calls) override;

  void request_offers(Calls& calls);
  void request_all_offers(Calls& calls);
  void warn_once(const std::string& warning);
  [[nodiscard]] bool launch(const Offer& offer, Calls& calls);
  [[nodiscard]] Result<void> check_progress() const;
  void report_waiting() const;
  [[nodiscard]] int finish();
  void tear_down();
  void finish_output();
  void follow(MasterQuery masters, const std::string& framework, const std::string& agent);

  // The connection used to subscribe. Another thread uses it while the framework is not subscribed.
  std::shared_ptr<MasterQuery> masters_;
  api::DescribedTask task_;
  Options options_;
  Reactor reactor_;
  RemoteFramework framework_;
  std::string too_small_offer_;  // The resources of the latest offer that was too small.
  std::set<std::string> warned_;
  bool has_demand_ = false;
  bool launched_ = false;
  // The number of the signal that interrupted this program, or 0 if there was none.
  int interrupt_signal_ = 0;
  // The error message for the latest lost connection to the master, or empty if none was lost.
  std::string disconnect_error_;
  Time disconnected_at_;
  std::optional<StatusUpdate> final_update_;
  std::thread follower_;
  std::atomic<bool> ended_ = false;
};

}  // namespace meseta::cli
