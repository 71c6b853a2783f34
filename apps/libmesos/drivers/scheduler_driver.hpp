// A SchedulerDriver is the v0 driver of a framework, on top of the v1 scheduler API.
//
// The driver finds the leading master and subscribes, and does so again after each disconnection.
// Protobuf messages are passed as serialized bytes, which are identical in v0 and v1. See
// DriverLife for the rules on the status and on callbacks. If an option is invalid or a message
// cannot be parsed, the driver aborts and calls error().
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

class SchedulerListener : public DriverListener {
 public:
  virtual void registered(const std::string& framework_id, const std::string& master_info) = 0;
  virtual void reregistered(const std::string& master_info) = 0;
  virtual void disconnected() = 0;
  virtual void resource_offers(const std::vector<std::string>& offers) = 0;
  virtual void offer_rescinded(const std::string& offer_id) = 0;
  // Delivers a status update. The driver does not acknowledge the update if this callback aborts or
  // stops the driver.
  virtual void status_update(const std::string& task_status) = 0;
  virtual void framework_message(const std::string& executor_id, const std::string& agent_id,
                                 const std::string& data) = 0;
  virtual void agent_lost(const std::string& agent_id) = 0;
  virtual void executor_lost(const std::string& executor_id, const std::string& agent_id,
                             int status) = 0;
};

class SchedulerSession;

// The driver of a scheduler. All strings, including ids, are serialized protobuf messages, except
// for `master`, role names and `data`.
class SchedulerDriver {
 public:
  using List = std::vector<std::string>;
  struct Options {
    std::string framework;  // A serialized FrameworkInfo.
    std::string master;
    std::optional<std::string> credential;
    bool implicit_acknowledgements = true;
    List suppressed_roles;
    // The highest TaskState value that the listener can parse. The driver reports a higher state as
    // TASK_LOST, or as TASK_RUNNING in the case of TASK_KILLING.
    int task_state_max = 13;
  };

  SchedulerDriver(Options options, std::shared_ptr<SchedulerListener> listener);
  ~SchedulerDriver();  // Calls stop(true), which leaves the framework's tasks running.
  SchedulerDriver(const SchedulerDriver&) = delete;
  SchedulerDriver& operator=(const SchedulerDriver&) = delete;

  DriverStatus start();
  // Stops the driver, and tears down the framework unless `failover` is true. Waits at most a few
  // seconds for the master to receive the last calls and the teardown.
  DriverStatus stop(bool failover);
  DriverStatus abort();
  DriverStatus join();

  DriverStatus request_resources(const List& requests);
  DriverStatus launch_tasks(const List& offer_ids, const List& tasks, const std::string& filters);
  DriverStatus accept_offers(const List& offer_ids, const List& operations,
                             const std::string& filters);
  DriverStatus decline_offer(const std::string& offer_id, const std::string& filters);
  DriverStatus kill_task(const std::string& task_id);
  // In revive_offers() and suppress_offers(), std::nullopt means all roles of the framework. With
  // an empty list, the call does nothing.
  DriverStatus revive_offers(const std::optional<List>& roles);
  DriverStatus suppress_offers(const std::optional<List>& roles);
  DriverStatus acknowledge_status_update(const std::string& task_status);
  DriverStatus send_framework_message(const std::string& executor_id, const std::string& agent_id,
                                      const std::string& data);
  DriverStatus reconcile_tasks(const List& task_statuses);
  // Replaces the framework's FrameworkInfo, suppressed roles and offer constraints.
  // `offer_constraints` may be empty.
  DriverStatus update_framework(const std::string& framework, const List& suppressed_roles,
                                const std::string& offer_constraints);

 private:
  // The session is shared with its threads, which can outlive the driver.
  std::shared_ptr<SchedulerSession> session_;
};

}  // namespace meseta::libmesos
