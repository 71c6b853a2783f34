// JavaCallbacks is the way from a driver to its Scheduler or Executor in Java.
//
//   1. It keeps no driver from being collected.
//   2. An exception in a callback is printed, and aborts the driver.
//   3. The thread of callbacks is no daemon, since the threads that they start would be daemons,
//      too. So it leaves the JVM when it rests, and now and then: otherwise the JVM could not end.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

class JavaCallbacks {
 public:
  struct Options {
    jobject driver = nullptr;
    std::string kind;             // Scheduler or Executor
    const char* field = nullptr;  // Where the driver has it.
    std::function<void()> abort;
  };
  // Calls a method of the receiver, with the driver as its first argument.
  struct Call {
    Java java;
    LocalRef driver;
    LocalRef receiver;

    template <class... Arguments>
    void operator()(jmethodID method, Arguments... arguments) const {
      java->CallVoidMethod(receiver.get(), method, driver.get(), arguments...);
      java.check();
    }
  };

  // These two only within a native method. `parameters` are those after the driver.
  JavaCallbacks(Java java, Options options);
  [[nodiscard]] jmethodID method(Java java, const char* name, const std::string& parameters) const;

  // These two only on the thread of callbacks.
  void run(const std::function<void(Java, const Call&)>& callback);
  void detach();

 private:
  [[nodiscard]] bool attach();

  JavaVM* const vm_;
  const std::string kind_;
  const std::function<void()> abort_;
  const GlobalRef driver_;
  GlobalRef class_loader_;  // The context of the thread that has made the driver.
  jfieldID receiver_ = nullptr;
  JNIEnv* env_ = nullptr;  // Null while it is detached.
  std::chrono::steady_clock::time_point attached_at_;
};

}  // namespace meseta::libmesos
