// This file implements the native methods of the four Future classes of AbstractState.
#include <algorithm>

#include "libmesos/jni/handles.hpp"
#include "libmesos/jni/java_variable.hpp"
#include "libmesos/state/state_future.hpp"

namespace meseta::libmesos {

namespace {

// How often a waiting thread checks whether it was interrupted. A Java interrupt does not wake a
// thread that is in native code.
constexpr std::chrono::nanoseconds kInterruptPoll = std::chrono::milliseconds(50);

// Returns the handle of a future. Jars before Mesos 0.22.1 pass the handle as an argument, and
// later jars keep it in a field of the Java future.
jlong future_handle(Java /*java*/, jlong handle) { return handle; }
jlong future_handle(Java java, jobject future) {
  const LocalRef type = java.local_ref(java->GetObjectClass(future));
  return java->GetLongField(future, java.checked(java->GetFieldID(as_class(type), "future", "J")));
}

void raise_if_interrupted(Java java) {
  const LocalRef type = java.find_class("java/lang/Thread");
  jmethodID interrupted =
      java.checked(java->GetStaticMethodID(as_class(type), "interrupted", "()Z"));
  if (java.checked(java->CallStaticBooleanMethod(as_class(type), interrupted)) == JNI_TRUE) {
    java.raise("java/lang/InterruptedException", "interrupted while waiting for ZooKeeper");
  }
}

// Throws a Java ExecutionException. The exception gets an IOException as its cause, because callers
// of a Future, such as Marathon, rethrow the cause.
[[noreturn]] void raise_failure(Java java, const std::string& message) {
  const LocalRef text = java.string(message);
  const LocalRef cause = java.construct("java/io/IOException", "(Ljava/lang/String;)V", text.get());
  const LocalRef failure =
      java.construct("java/util/concurrent/ExecutionException",
                     "(Ljava/lang/String;Ljava/lang/Throwable;)V", text.get(), cause.get());
  java->Throw(static_cast<jthrowable>(failure.get()));
  throw PendingJavaException();
}

LocalRef java_answer(Java java, const StateAnswer& answer) {
  if (const auto* const variable = std::get_if<SharedVariable>(&answer)) {
    return *variable ? java_variable(java, *variable) : java.local_ref(nullptr);
  }
  if (const bool* const removed = std::get_if<bool>(&answer)) {
    return java.call_static("java/lang/Boolean", "valueOf", "(Z)Ljava/lang/Boolean;", *removed);
  }
  const LocalRef names = java.list(std::get<std::vector<std::string>>(answer),
                                   [&](const std::string& name) { return java.string(name); });
  jmethodID iterator = java.method("java/util/List", "iterator", "()Ljava/util/Iterator;");
  return java.local_ref(java->CallObjectMethod(names.get(), iterator));
}

jobject await_answer(Java java, jlong handle, std::chrono::nanoseconds patience) {
  const auto future = Handles<StateFuture>::at(java, handle);
  const auto begun = std::chrono::steady_clock::now();
  while (!future->done()) {
    raise_if_interrupted(java);
    const std::chrono::nanoseconds waited = std::chrono::steady_clock::now() - begun;
    if (waited >= patience) {
      java.raise("java/util/concurrent/TimeoutException", "ZooKeeper did not respond in time");
    }
    future->wait(std::min(kInterruptPoll, patience - waited));
  }
  if (future->cancelled()) {
    java.raise("java/util/concurrent/CancellationException", "the operation was cancelled");
  }
  const Result<StateAnswer> answer = future->answer();
  if (!answer) raise_failure(java, answer.error().message);
  return java_answer(java, *answer).release();
}

jobject get_future(JNIEnv* env, auto future) {
  return native_method(env, [&](Java java) {
    return await_answer(java, future_handle(java, future), std::chrono::nanoseconds::max());
  });
}

jobject get_future(JNIEnv* env, auto future, jlong timeout, jobject unit) {
  return native_method(env, [&](Java java) {
    return await_answer(java, future_handle(java, future), java.duration_of(timeout, unit));
  });
}

jboolean call_future(JNIEnv* env, auto future, auto function) {
  return native_method(env, [&](Java java) -> jboolean {
    const auto found = Handles<StateFuture>::at(java, future_handle(java, future));
    return (*found.*function)() ? JNI_TRUE : JNI_FALSE;
  });
}

void finalize_future(JNIEnv* env, auto future) {
  native_method(env, [&](Java java) { Handles<StateFuture>::remove(future_handle(java, future)); });
}

}  // namespace

#define MESOS_FUTURE_CLASS(prefix)                                                \
  MESOS_NATIVE(jboolean, prefix##_cancel)(JNIEnv * env, jobject self, jboolean) { \
    return call_future(env, self, &StateFuture::cancel);                          \
  }                                                                               \
  MESOS_NATIVE(jboolean, prefix##_isCancelled)(JNIEnv * env, jobject self) {      \
    return call_future(env, self, &StateFuture::cancelled);                       \
  }                                                                               \
  MESOS_NATIVE(jboolean, prefix##_isDone)(JNIEnv * env, jobject self) {           \
    return call_future(env, self, &StateFuture::done);                            \
  }                                                                               \
  MESOS_NATIVE(jobject, prefix##_get__)(JNIEnv * env, jobject self) {             \
    return get_future(env, self);                                                 \
  }                                                                               \
  MESOS_NATIVE(jobject, prefix##_get__JLjava_util_concurrent_TimeUnit_2)          \
  (JNIEnv * env, jobject self, jlong timeout, jobject unit) {                     \
    return get_future(env, self, timeout, unit);                                  \
  }                                                                               \
  MESOS_NATIVE(void, prefix##_finalize)(JNIEnv * env, jobject self) { finalize_future(env, self); }

MESOS_FUTURE_CLASS(state_AbstractState_00024FetchFuture)
MESOS_FUTURE_CLASS(state_AbstractState_00024StoreFuture)
MESOS_FUTURE_CLASS(state_AbstractState_00024ExpungeFuture)
MESOS_FUTURE_CLASS(state_AbstractState_00024NamesFuture)

#define MESOS_FUTURE_BY_HANDLE(prefix)                                                   \
  MESOS_NATIVE(jboolean, prefix##_1cancel)(JNIEnv * env, jobject, jlong handle) {        \
    return call_future(env, handle, &StateFuture::cancel);                               \
  }                                                                                      \
  MESOS_NATIVE(jboolean, prefix##_1is_1cancelled)(JNIEnv * env, jobject, jlong handle) { \
    return call_future(env, handle, &StateFuture::cancelled);                            \
  }                                                                                      \
  MESOS_NATIVE(jboolean, prefix##_1is_1done)(JNIEnv * env, jobject, jlong handle) {      \
    return call_future(env, handle, &StateFuture::done);                                 \
  }                                                                                      \
  MESOS_NATIVE(jobject, prefix##_1get)(JNIEnv * env, jobject, jlong handle) {            \
    return get_future(env, handle);                                                      \
  }                                                                                      \
  MESOS_NATIVE(jobject, prefix##_1get_1timeout)                                          \
  (JNIEnv * env, jobject, jlong handle, jlong timeout, jobject unit) {                   \
    return get_future(env, handle, timeout, unit);                                       \
  }                                                                                      \
  MESOS_NATIVE(void, prefix##_1finalize)(JNIEnv * env, jobject, jlong handle) {          \
    finalize_future(env, handle);                                                        \
  }

MESOS_FUTURE_BY_HANDLE(state_AbstractState__1_1fetch)
MESOS_FUTURE_BY_HANDLE(state_AbstractState__1_1store)
MESOS_FUTURE_BY_HANDLE(state_AbstractState__1_1expunge)
MESOS_FUTURE_BY_HANDLE(state_AbstractState__1_1names)

}  // namespace meseta::libmesos
