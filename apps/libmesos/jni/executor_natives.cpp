// The native methods of MesosExecutorDriver.
#include "libmesos/jni/bound_driver.hpp"
#include "libmesos/jni/java_executor.hpp"

namespace meseta::libmesos {

using BoundExecutor = BoundDriver<ExecutorDriver, JavaExecutor>;

MESOS_NATIVE(void, MesosExecutorDriver_initialize)(JNIEnv* env, jobject self) {
  native_method(env, [&](Java java) { BoundExecutor::initialize(java, self); });
}

MESOS_NATIVE(void, MesosExecutorDriver_finalize)(JNIEnv* env, jobject self) {
  BoundExecutor::finalize(env, self);
}

MESOS_NATIVE(jobject, MesosExecutorDriver_start)(JNIEnv* env, jobject self) {
  return BoundExecutor::call(env, self, &ExecutorDriver::start);
}

MESOS_NATIVE(jobject, MesosExecutorDriver_stop)(JNIEnv* env, jobject self) {
  return BoundExecutor::call(env, self, &ExecutorDriver::stop);
}

MESOS_NATIVE(jobject, MesosExecutorDriver_abort)(JNIEnv* env, jobject self) {
  return BoundExecutor::call(env, self, &ExecutorDriver::abort);
}

MESOS_NATIVE(jobject, MesosExecutorDriver_join)(JNIEnv* env, jobject self) {
  return BoundExecutor::call(env, self, &ExecutorDriver::join);
}

MESOS_NATIVE(jobject, MesosExecutorDriver_sendStatusUpdate)
(JNIEnv* env, jobject self, jobject status) {
  return BoundExecutor::call(env, self, [&](Java java, auto& driver, const auto& classes) {
    return driver.send_status_update(classes.task_status.bytes_of(java, status));
  });
}

MESOS_NATIVE(jobject, MesosExecutorDriver_sendFrameworkMessage)
(JNIEnv* env, jobject self, jobject data) {
  return BoundExecutor::call(env, self, [&](Java java, auto& driver, const auto&) {
    return driver.send_framework_message(java.bytes_of(data, "data"));
  });
}

}  // namespace meseta::libmesos
