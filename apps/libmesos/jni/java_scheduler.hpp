// A JavaScheduler is a SchedulerListener that forwards each callback to a Java object of type
// org.apache.mesos.Scheduler.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "libmesos/drivers/scheduler_driver.hpp"
#include "libmesos/jni/java_callbacks.hpp"
#include "libmesos/jni/message_class.hpp"

namespace meseta::libmesos {

struct SchedulerClasses {
  explicit SchedulerClasses(Java java);

  MessageClass agent_id;
  MessageClass executor_id;
  MessageClass filters;
  MessageClass framework_id;
  MessageClass framework_info;
  MessageClass master_info;
  MessageClass offer;
  MessageClass offer_id;
  MessageClass task_id;
  MessageClass task_info;
  MessageClass task_status;
  // The class Offer.Operation. Empty for old jars that lack the class. Every jar that has
  // acceptOffers() also has this class.
  std::optional<MessageClass> operation;
};

class JavaScheduler final : public SchedulerListener {
 public:
  static constexpr const char* kDriverClass = "org/apache/mesos/MesosSchedulerDriver";

  JavaScheduler(Java java, jobject driver, std::function<void()> abort);
  [[nodiscard]] const SchedulerClasses& classes() const { return classes_; }

  void thread_idle() override { callbacks_.detach(); }
  void thread_ends() override { callbacks_.detach(); }
  void registered(const std::string& framework_id, const std::string& master_info) override;
  void reregistered(const std::string& master_info) override;
  void disconnected() override;
  void resource_offers(const std::vector<std::string>& offers) override;
  void offer_rescinded(const std::string& offer_id) override;
  void status_update(const std::string& task_status) override;
  void framework_message(const std::string& executor_id, const std::string& agent_id,
                         const std::string& data) override;
  void agent_lost(const std::string& agent_id) override;
  void executor_lost(const std::string& executor_id, const std::string& agent_id,
                     int status) override;
  void error(const std::string& message) override;

 private:
  using Call = JavaCallbacks::Call;

  const SchedulerClasses classes_;
  JavaCallbacks callbacks_;
  jmethodID registered_;
  jmethodID reregistered_;
  jmethodID disconnected_;
  jmethodID resource_offers_;
  jmethodID offer_rescinded_;
  jmethodID status_update_;
  jmethodID framework_message_;
  jmethodID agent_lost_;
  jmethodID executor_lost_;
  jmethodID error_;
};

}  // namespace meseta::libmesos
