// A SchedulerDriver is the v0 driver of a framework, on top of the v1 scheduler API.
//
// It finds the leader, subscribes, and does so again after each loss. Protobufs cross as bytes,
// which are the same in v0 and v1. DriverLife has the rules for the status and for callbacks.
// Invalid options and bytes that do not parse end the driver with error().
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
  // It is not acknowledged if the callback aborts or stops the driver.
  virtual void status_update(const std::string& task_status) = 0;
  virtual void framework_message(const std::string& executor_id, const std::string& agent_id,
                                 const std::string& data) = 0;
  virtual void agent_lost(const std::string& agent_id) = 0;
  virtual void executor_lost(const std::string& executor_id, const std::string& agent_id,
                             int status) = 0;
};

class SchedulerSession;

// Ids are protobufs, too. Only `master`, roles and `data` are not.
class SchedulerDriver {
 public:
  using List = std::vector<std::string>;
  struct Options {
    std::string framework;  // FrameworkInfo
    std::string master;
    std::optional<std::string> credential;
    bool implicit_acknowledgements = true;
    List suppressed_roles;
    // The highest TaskState that the listener can parse. It gets an older one for a higher one.
    int task_state_max = 13;
  };

  SchedulerDriver(Options options, std::shared_ptr<SchedulerListener> listener);
  ~SchedulerDriver();  // As stop(true).
  SchedulerDriver(const SchedulerDriver&) = delete;
  SchedulerDriver& operator=(const SchedulerDriver&) = delete;

  DriverStatus start();
  // Waits some seconds at most for the master to take the last calls, and the teardown.
  DriverStatus stop(bool failover);
  DriverStatus abort();
  DriverStatus join();

  DriverStatus request_resources(const List& requests);
  DriverStatus launch_tasks(const List& offer_ids, const List& tasks, const std::string& filters);
  DriverStatus accept_offers(const List& offer_ids, const List& operations,
                             const std::string& filters);
  DriverStatus decline_offer(const std::string& offer_id, const std::string& filters);
  DriverStatus kill_task(const std::string& task_id);
  // No list: all roles. An empty list: none.
  DriverStatus revive_offers(const std::optional<List>& roles);
  DriverStatus suppress_offers(const std::optional<List>& roles);
  DriverStatus acknowledge_status_update(const std::string& task_status);
  DriverStatus send_framework_message(const std::string& executor_id, const std::string& agent_id,
                                      const std::string& data);
  DriverStatus reconcile_tasks(const List& task_statuses);
  // `offer_constraints` can be empty.
  DriverStatus update_framework(const std::string& framework, const List& suppressed_roles,
                                const std::string& offer_constraints);

 private:
  std::shared_ptr<SchedulerSession> session_;  // Its threads can outlive the driver.
};

}  // namespace meseta::libmesos
