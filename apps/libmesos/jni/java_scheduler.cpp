#include "libmesos/jni/java_scheduler.hpp"

#include <utility>

namespace meseta::libmesos {

SchedulerClasses::SchedulerClasses(Java java)
    : agent_id(java, "SlaveID"),
      executor_id(java, "ExecutorID"),
      filters(java, "Filters"),
      framework_id(java, "FrameworkID"),
      framework_info(java, "FrameworkInfo"),
      master_info(java, "MasterInfo"),
      offer(java, "Offer"),
      offer_id(java, "OfferID"),
      task_id(java, "TaskID"),
      task_info(java, "TaskInfo"),
      task_status(java, "TaskStatus") {
  if (java.class_if_present("org/apache/mesos/Protos$Offer$Operation")) {
    operation.emplace(java, "Offer$Operation");
  }
}

JavaScheduler::JavaScheduler(Java java, jobject driver, std::function<void()> abort)
    : classes_(java),
      callbacks_(
          java,
          {.driver = driver, .kind = "Scheduler", .field = "scheduler", .abort = std::move(abort)}),
      registered_(callbacks_.method(java, "registered",
                                    protos_type("FrameworkID") + protos_type("MasterInfo"))),
      reregistered_(callbacks_.method(java, "reregistered", protos_type("MasterInfo"))),
      disconnected_(callbacks_.method(java, "disconnected", "")),
      resource_offers_(callbacks_.method(java, "resourceOffers", "Ljava/util/List;")),
      offer_rescinded_(callbacks_.method(java, "offerRescinded", protos_type("OfferID"))),
      status_update_(callbacks_.method(java, "statusUpdate", protos_type("TaskStatus"))),
      framework_message_(callbacks_.method(
          java, "frameworkMessage", protos_type("ExecutorID") + protos_type("SlaveID") + "[B")),
      agent_lost_(callbacks_.method(java, "slaveLost", protos_type("SlaveID"))),
      executor_lost_(callbacks_.method(java, "executorLost",
                                       protos_type("ExecutorID") + protos_type("SlaveID") + "I")),
      error_(callbacks_.method(java, "error", "Ljava/lang/String;")) {}

void JavaScheduler::registered(const std::string& framework_id, const std::string& master_info) {
  callbacks_.run([&](Java java, const Call& call) {
    call(registered_, classes_.framework_id.parse(java, framework_id).get(),
         classes_.master_info.parse(java, master_info).get());
  });
}

void JavaScheduler::reregistered(const std::string& master_info) {
  callbacks_.run([&](Java java, const Call& call) {
    call(reregistered_, classes_.master_info.parse(java, master_info).get());
  });
}

void JavaScheduler::disconnected() {
  callbacks_.run([&](Java, const Call& call) { call(disconnected_); });
}

void JavaScheduler::resource_offers(const std::vector<std::string>& offers) {
  callbacks_.run([&](Java java, const Call& call) {
    const auto parse = [&](const std::string& offer) { return classes_.offer.parse(java, offer); };
    call(resource_offers_, java.list(offers, parse).get());
  });
}

void JavaScheduler::offer_rescinded(const std::string& offer_id) {
  callbacks_.run([&](Java java, const Call& call) {
    call(offer_rescinded_, classes_.offer_id.parse(java, offer_id).get());
  });
}

void JavaScheduler::status_update(const std::string& task_status) {
  callbacks_.run([&](Java java, const Call& call) {
    call(status_update_, classes_.task_status.parse(java, task_status).get());
  });
}

void JavaScheduler::framework_message(const std::string& executor_id, const std::string& agent_id,
                                      const std::string& data) {
  callbacks_.run([&](Java java, const Call& call) {
    call(framework_message_, classes_.executor_id.parse(java, executor_id).get(),
         classes_.agent_id.parse(java, agent_id).get(), java.byte_array(data).get());
  });
}

void JavaScheduler::agent_lost(const std::string& agent_id) {
  callbacks_.run([&](Java java, const Call& call) {
    call(agent_lost_, classes_.agent_id.parse(java, agent_id).get());
  });
}

void JavaScheduler::executor_lost(const std::string& executor_id, const std::string& agent_id,
                                  int status) {
  callbacks_.run([&](Java java, const Call& call) {
    call(executor_lost_, classes_.executor_id.parse(java, executor_id).get(),
         classes_.agent_id.parse(java, agent_id).get(), status);
  });
}

void JavaScheduler::error(const std::string& message) {
  callbacks_.run([&](Java java, const Call& call) { call(error_, java.string(message).get()); });
}

}  // namespace meseta::libmesos
