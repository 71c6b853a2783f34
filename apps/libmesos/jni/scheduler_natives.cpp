// The native methods of MesosSchedulerDriver.
#include "libmesos/jni/bound_driver.hpp"
#include "libmesos/jni/java_scheduler.hpp"

namespace meseta::libmesos {

namespace {

using BoundScheduler = BoundDriver<SchedulerDriver, JavaScheduler>;

SchedulerDriver::List role_names(Java java, jobject roles) {
  return java.elements_of(roles, [&](jobject role) { return java.text_of(role, "role"); });
}

int highest_task_state(Java java) {
  const std::string signature = "(I)" + protos_type("TaskState");
  int count = 0;
  while (
      java.call_static("org/apache/mesos/Protos$TaskState", "valueOf", signature.c_str(), count)) {
    ++count;
  }
  return count - 1;
}

SchedulerDriver::Options scheduler_options(Java java, jobject self) {
  const auto find = [&](const char* name, const std::string& type) {
    return java.field_if_present(JavaScheduler::kDriverClass, name, type.c_str());
  };
  const auto read = [&](const char* name, const std::string& type) {
    jfieldID field = find(name, type);
    return java.local_ref(field == nullptr ? nullptr : java->GetObjectField(self, field));
  };
  SchedulerDriver::Options options;
  const LocalRef framework = read("framework", protos_type("FrameworkInfo"));
  options.framework = MessageClass(java, "FrameworkInfo").bytes_of(java, framework.get());
  options.master = java.text_of(read("master", "Ljava/lang/String;").get(), "master");
  if (const LocalRef credential = read("credential", protos_type("Credential"))) {
    options.credential = MessageClass(java, "Credential").bytes_of(java, credential.get());
  }
  if (jfieldID implicit = find("implicitAcknowledgements", "Z")) {
    options.implicit_acknowledgements = java->GetBooleanField(self, implicit) == JNI_TRUE;
  }
  if (const LocalRef roles = read("suppressedRoles", "Ljava/util/Collection;")) {
    options.suppressed_roles = role_names(java, roles.get());
  }
  options.task_state_max = highest_task_state(java);
  return options;
}

}  // namespace

MESOS_NATIVE(void, MesosSchedulerDriver_initialize)(JNIEnv* env, jobject self) {
  native_method(env, [&](Java java) {
    BoundScheduler::initialize(java, self, scheduler_options(java, self));
  });
}

MESOS_NATIVE(void, MesosSchedulerDriver_finalize)(JNIEnv* env, jobject self) {
  BoundScheduler::finalize(env, self);
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_start)(JNIEnv* env, jobject self) {
  return BoundScheduler::call(env, self, &SchedulerDriver::start);
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_abort)(JNIEnv* env, jobject self) {
  return BoundScheduler::call(env, self, &SchedulerDriver::abort);
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_join)(JNIEnv* env, jobject self) {
  return BoundScheduler::call(env, self, &SchedulerDriver::join);
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_stop)(JNIEnv* env, jobject self, jboolean failover) {
  return BoundScheduler::call(env, self, [&](Java, auto& driver, const auto&) {
    return driver.stop(failover == JNI_TRUE);
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_requestResources)
(JNIEnv* env, jobject self, jobject requests) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto&) {
    return driver.request_resources(MessageClass(java, "Request").bytes_of_each(java, requests));
  });
}

MESOS_NATIVE(
    jobject,
    MesosSchedulerDriver_launchTasks__Lorg_apache_mesos_Protos_00024OfferID_2Ljava_util_Collection_2Lorg_apache_mesos_Protos_00024Filters_2)
(JNIEnv* env, jobject self, jobject offer_id, jobject tasks, jobject filters) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const auto offer = classes.offer_id.bytes_of(java, offer_id);
    const auto task_list = classes.task_info.bytes_of_each(java, tasks);
    return driver.launch_tasks({offer}, task_list, classes.filters.bytes_of(java, filters));
  });
}

MESOS_NATIVE(
    jobject,
    MesosSchedulerDriver_launchTasks__Ljava_util_Collection_2Ljava_util_Collection_2Lorg_apache_mesos_Protos_00024Filters_2)
(JNIEnv* env, jobject self, jobject offer_ids, jobject tasks, jobject filters) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const auto offers = classes.offer_id.bytes_of_each(java, offer_ids);
    const auto task_list = classes.task_info.bytes_of_each(java, tasks);
    return driver.launch_tasks(offers, task_list, classes.filters.bytes_of(java, filters));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_acceptOffers)
(JNIEnv* env, jobject self, jobject offer_ids, jobject operations, jobject filters) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const auto offers = classes.offer_id.bytes_of_each(java, offer_ids);
    const auto operation_list = classes.operation.value().bytes_of_each(java, operations);
    return driver.accept_offers(offers, operation_list, classes.filters.bytes_of(java, filters));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_declineOffer)
(JNIEnv* env, jobject self, jobject offer_id, jobject filters) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const auto offer = classes.offer_id.bytes_of(java, offer_id);
    return driver.decline_offer(offer, classes.filters.bytes_of(java, filters));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_killTask)(JNIEnv* env, jobject self, jobject task_id) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    return driver.kill_task(classes.task_id.bytes_of(java, task_id));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_reviveOffers__)(JNIEnv* env, jobject self) {
  return BoundScheduler::call(env, self, [&](Java, auto& driver, const auto&) {
    return driver.revive_offers(std::nullopt);
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_reviveOffers__Ljava_util_Collection_2)
(JNIEnv* env, jobject self, jobject roles) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto&) {
    return driver.revive_offers(role_names(java, roles));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_suppressOffers__)(JNIEnv* env, jobject self) {
  return BoundScheduler::call(env, self, [&](Java, auto& driver, const auto&) {
    return driver.suppress_offers(std::nullopt);
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_suppressOffers__Ljava_util_Collection_2)
(JNIEnv* env, jobject self, jobject roles) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto&) {
    return driver.suppress_offers(role_names(java, roles));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_acknowledgeStatusUpdate)
(JNIEnv* env, jobject self, jobject status) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    return driver.acknowledge_status_update(classes.task_status.bytes_of(java, status));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_sendFrameworkMessage)
(JNIEnv* env, jobject self, jobject executor_id, jobject agent_id, jobject data) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const auto executor = classes.executor_id.bytes_of(java, executor_id);
    const auto agent = classes.agent_id.bytes_of(java, agent_id);
    return driver.send_framework_message(executor, agent, java.bytes_of(data, "data"));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_reconcileTasks)
(JNIEnv* env, jobject self, jobject statuses) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    return driver.reconcile_tasks(classes.task_status.bytes_of_each(java, statuses));
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_updateFramework)
(JNIEnv* env, jobject self, jobject framework, jobject suppressed_roles) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const auto info = classes.framework_info.bytes_of(java, framework);
    return driver.update_framework(info, role_names(java, suppressed_roles), "");
  });
}

MESOS_NATIVE(jobject, MesosSchedulerDriver_updateFrameworkWithConstraints)
(JNIEnv* env, jobject self, jobject framework, jobject suppressed_roles, jobject constraints) {
  return BoundScheduler::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    const MessageClass type(java, "OfferConstraints", "org/apache/mesos/scheduler/Protos");
    const auto info = classes.framework_info.bytes_of(java, framework);
    const auto roles = role_names(java, suppressed_roles);
    return driver.update_framework(info, roles, type.bytes_of(java, constraints));
  });
}

}  // namespace meseta::libmesos
