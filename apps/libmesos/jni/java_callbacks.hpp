// JavaCallbacks delivers a driver's callbacks to its Java Scheduler or Executor.
//
//   1. It holds only a weak reference to the Java driver, which can thus be garbage-collected.
//   2. If a callback throws an exception, the exception is printed and the driver is aborted.
//   3. The callback thread is not a daemon thread, because threads that a callback starts would
//      then be daemon threads too. A JVM does not exit while such a thread is attached, so the
//      callback thread detaches when it is idle, and at intervals while it is busy.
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
    std::string kind;  // "Scheduler" or "Executor".
    // The name of the field in which the Java driver holds its Scheduler or Executor.
    const char* field = nullptr;
    std::function<void()> abort;
  };
  // Calls a method of `receiver`, the Java Scheduler or Executor, and passes the driver as the
  // first argument.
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

  // The constructor and method() may be called only from within a native method. `parameters` is
  // the JNI signature of the parameters that follow the driver parameter.
  JavaCallbacks(Java java, Options options);
  [[nodiscard]] jmethodID method(Java java, const char* name, const std::string& parameters) const;

  // run() and detach() may be called only on the callback thread.
  void run(const std::function<void(Java, const Call&)>& callback);
  void detach();

 private:
  [[nodiscard]] bool attach();

  JavaVM* const vm_;
  const std::string kind_;
  const std::function<void()> abort_;
  const GlobalRef driver_;
  // The context class loader of the thread that created the driver. The callback thread uses it
  // too.
  GlobalRef class_loader_;
  jfieldID receiver_ = nullptr;
  // The callback thread's JNI interface. Null while that thread is detached from the JVM.
  JNIEnv* env_ = nullptr;
  std::chrono::steady_clock::time_point attached_at_;
};

}  // namespace meseta::libmesos
