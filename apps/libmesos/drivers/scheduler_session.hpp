// A SchedulerSession is the state of a SchedulerDriver, which its threads share.
//
//     scheduler_session.cpp    one subscription after the other, and the end
//     scheduler_events.cpp     events become callbacks
//     scheduler_calls.cpp      calls are sent, or are lost or refused
//
// Nothing waits while it holds the mutex. So a slow callback delays neither events nor calls.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/io/client/api_stream.hpp"
#include "libmesos/drivers/framework_terms.hpp"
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
  // Aborts the driver after the callbacks that wait, and calls error().
  DriverStatus fail(std::string message);

  // `call` needs no framework id.
  DriverStatus submit(Call& call);
  // It has no type if the status needs no acknowledgement.
  [[nodiscard]] static Call acknowledgement_of(const TaskStatus& status);

 private:
  using Clock = std::chrono::steady_clock;

  void keep_subscribed();
  bool subscribe_once(Subscriber& subscriber);  // False: for the last time.
  [[nodiscard]] Duration pause_max();
  void finish(bool failover);
  void deactivate();
  void receive(const std::string& record, Subscriber& subscriber);
  bool hear_refusal(const std::string& bytes, const HttpResponse& answer);
  [[nodiscard]] std::vector<std::string> substitutes_for(const std::string& bytes);

  // These need the mutex.
  void hear_subscribed(const Event::Subscribed& event, Subscriber& subscriber);
  void hear_offers(const Event::Offers& event);
  void hear_failure(const Event::Failure& event);
  void tell_update(TaskStatus& status);
  void tell_rescinded(const std::string& offer);
  [[nodiscard]] bool prepare(Call& call);
  bool send(Call& call);
  void lose(Call& call);
  void end_tasks(Call& call, TaskStatus status);
  void warn(const std::string& text);

  const SchedulerDriver::Options options_;
  const std::shared_ptr<DriverLife> life_;
  SchedulerListener& listener_;  // life_ owns it.

  std::mutex mutex_;
  std::condition_variable stream_ended_;
  FrameworkTerms terms_;
  std::shared_ptr<ApiStream> stream_;  // Null between two subscriptions.
  std::set<std::string> offers_;       // The ids of those that the framework holds.
  bool connected_ = false;             // stream_ has brought SUBSCRIBED.
  bool registered_ = false;            // Any stream has.
  bool dismissed_ = false;             // The master has sent an error.
  bool calls_left_ = false;  // The latest stream has ended before all its calls were delivered.
  bool deactivated_ = false;
  std::set<std::string> warnings_;  // Those written since warnings_begin_.
  Clock::time_point warnings_begin_;
};

}  // namespace meseta::libmesos
