// SingleTask is a framework that runs one task, and prints the output of the task.
//
// It subscribes, accepts the first offer that is large enough, and follows the output until the
// task ends. If the connection to the master is lost, it subscribes again and asks what became of
// the task.
#pragma once

#include <atomic>
#include <csignal>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "api/client.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "engine/base/time.hpp"

namespace meseta::cli {

class SingleTask {
 public:
  struct Options {
    api::ClientFramework framework;  // With its failover timeout: how long it tries to reconnect.
    bool one_agent = false;          // The cluster has a single agent, so no offer will be larger.
  };

  SingleTask(MasterQuery masters, api::DescribedTask task, Options options);
  ~SingleTask() { finish_output(); }
  SingleTask(const SingleTask&) = delete;
  SingleTask& operator=(const SingleTask&) = delete;

  // Returns the exit status: the one of the task, or 128 and the number of the signal that ended
  // the task or this program.
  Result<int> run();

  // Kills the task, or prevents its launch. Any thread may call it.
  void interrupt(int signal);
  // Prints why nothing happens, if the task is not launched yet. Any thread may call it.
  void report_waiting();

 private:
  using Stream = std::unique_ptr<RecordStream>;

  Result<Stream> subscribe(const MasterQuery::Patient& patient);
  Result<Stream> reconnect(const std::string& why);
  void subscribed(const std::string& framework);
  void call(std::string body) const;
  Result<void> answer_offers(std::vector<api::ClientOffer> offers);
  bool handle_update(const api::ClientStatus& status);
  void ask_for_task();
  Result<int> finish(const api::ClientStatus& status);
  void finish_output();
  void follow(MasterQuery masters, const std::string& agent);

  MasterQuery masters_;
  HttpClient client_;  // For the calls of a subscription.
  api::DescribedTask task_;
  Options options_;
  std::string stream_id_;
  bool state_unknown_ = false;  // The connection was lost, and no update has come since then.
  std::thread follower_;
  std::atomic<bool> ended_ = false;
  std::atomic<int> interrupted_ = 0;  // The signal.

  std::mutex mutex_;       // Protects all below.
  std::string framework_;  // The id of the framework. Empty: not subscribed yet.
  bool launched_ = false;
  std::string offered_;  // The resources of the latest offer that was too small.
};

}  // namespace meseta::cli
