// A SchedulerSession is the state that the threads of a SchedulerDriver share. Its functions are in
// three files:
//
//     scheduler_session.cpp    subscribes, resubscribes and stops
//     scheduler_events.cpp     turns events into callbacks
//     scheduler_calls.cpp      sends calls, and handles lost and refused calls
//
// No thread blocks while it holds the mutex, so a slow callback delays neither events nor calls.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/io/client/api_stream.hpp"
#include "libmesos/drivers/framework_settings.hpp"
#include "libmesos/drivers/scheduler_driver.hpp"

namespace meseta::libmesos {

class Subscriber;

class SchedulerSession : public std::enable_shared_from_this<SchedulerSession> {
 public:
  using Call = mesos::v1::scheduler::Call;
  using Event = mesos::v1::scheduler::Event;
  using TaskStatus = mesos::v1::TaskStatus;

  SchedulerSession(SchedulerDriver::Options options,
                   const std::shared_ptr<SchedulerListener>& listener);

  [[nodiscard]] const SchedulerDriver::Options& options() const { return options_; }
  DriverStatus start();
  DriverStatus stop(bool failover);
  DriverStatus abort();
  DriverStatus join() { return life_->join(); }
  [[nodiscard]] DriverStatus status() const { return life_->status(); }
  // Aborts the driver after the queued callbacks have run, and then passes `message` to the
  // listener's error(). Returns the status that the driver had before this call.
  DriverStatus fail(std::string message);

  // Sends `call` to the master, and returns the driver's status. The session fills in the framework
  // id.
  DriverStatus submit(Call& call);
  // Returns the ACKNOWLEDGE call for `status`, or a call without a type if the status needs no
  // acknowledgement.
  [[nodiscard]] static Call acknowledgement_of(const TaskStatus& status);

 private:
  using Clock = std::chrono::steady_clock;

  void maintain_subscription();
  // Runs one subscription until it ends. Returns false if the driver must not subscribe again.
  bool subscribe_once(Subscriber& subscriber);
  [[nodiscard]] Duration pause_max();
  void finish(bool failover);
  void deactivate();
  void receive(const std::string& record, Subscriber& subscriber);
  bool on_refusal(const std::string& bytes, const HttpResponse& answer);
  [[nodiscard]] std::vector<std::string> substitutes_for(const std::string& bytes);

  // The caller of the following functions must hold `mutex_`.
  void on_subscribed(const Event::Subscribed& event, Subscriber& subscriber);
  void on_offers(const Event::Offers& event);
  void on_failure(const Event::Failure& event);
  void notify_update(TaskStatus& status);
  void notify_rescinded(const std::string& offer);
  [[nodiscard]] bool prepare(Call& call);
  bool send(Call& call);
  void drop_call(Call& call);
  void end_tasks(Call& call, TaskStatus status);
  void warn(const std::string& text);

  const SchedulerDriver::Options options_;
  const std::shared_ptr<DriverLife> life_;
  SchedulerListener& listener_;  // The listener is owned by `life_`.

  std::mutex mutex_;
  std::condition_variable stream_ended_;
  FrameworkSettings settings_;
  // The stream of the current subscription. Null between two subscriptions.
  std::shared_ptr<ApiStream> stream_;
  std::set<std::string> offers_;  // The ids of the offers that the framework currently holds.
  bool connected_ = false;        // True if `stream_` has delivered the SUBSCRIBED event.
  bool registered_ = false;  // True if any subscription so far has delivered the SUBSCRIBED event.
  bool received_error_ = false;  // True if the master has sent an ERROR event.
  bool has_undelivered_calls_ =
      false;  // True if the latest stream ended before all its calls were delivered.
  bool deactivated_ = false;
  // The warnings that have been logged since `warnings_begin_`, kept to suppress duplicates.
  std::set<std::string> warnings_;
  Clock::time_point warnings_begin_;
};

}  // namespace meseta::libmesos
