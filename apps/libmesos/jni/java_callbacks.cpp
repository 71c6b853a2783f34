#include "libmesos/jni/java_callbacks.hpp"

#include <utility>

#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

namespace {

// The callback thread detaches after a callback if it has been attached for longer than this, so
// that a busy thread does not keep the JVM from exiting.
constexpr std::chrono::milliseconds kAttachedMax{250};
constexpr const char* kThreadClass = "java/lang/Thread";

LocalRef current_java_thread(Java java) {
  return java.call_static(kThreadClass, "currentThread", "()Ljava/lang/Thread;");
}

LocalRef context_class_loader(Java java) {
  jmethodID get = java.method(kThreadClass, "getContextClassLoader", "()Ljava/lang/ClassLoader;");
  return java.local_ref(java->CallObjectMethod(current_java_thread(java).get(), get));
}

void set_context_class_loader(Java java, const LocalRef& loader) {
  jmethodID set = java.method(kThreadClass, "setContextClassLoader", "(Ljava/lang/ClassLoader;)V");
  java->CallVoidMethod(current_java_thread(java).get(), set, loader.get());
  java.check();
}

}  // namespace

JavaCallbacks::JavaCallbacks(Java java, Options options)
    : vm_(java.vm()),
      kind_(std::move(options.kind)),
      abort_(std::move(options.abort)),
      driver_(java.weak_ref(options.driver)),
      class_loader_(java.weak_ref(context_class_loader(java).get())),
      receiver_(java.field(("org/apache/mesos/Mesos" + kind_ + "Driver").c_str(), options.field,
                           ("Lorg/apache/mesos/" + kind_ + ";").c_str())) {}

jmethodID JavaCallbacks::method(Java java, const char* name, const std::string& parameters) const {
  const std::string type = "org/apache/mesos/" + kind_;
  return java.method(type.c_str(), name, ("(L" + type + "Driver;" + parameters + ")V").c_str());
}

bool JavaCallbacks::attach() {
  std::string name = "Mesos" + kind_ + "Driver";
  JavaVMAttachArgs thread{.version = kJniVersion, .name = name.data(), .group = nullptr};
  void* env = nullptr;
  if (vm_->AttachCurrentThread(&env, &thread) != JNI_OK) return false;
  env_ = static_cast<JNIEnv*>(env);
  attached_at_ = std::chrono::steady_clock::now();
  return true;
}

void JavaCallbacks::detach() {
  if (std::exchange(env_, nullptr) != nullptr) vm_->DetachCurrentThread();
}

void JavaCallbacks::run(const std::function<void(Java, const Call&)>& callback) {
  const bool attached = env_ != nullptr;
  if (!attached && !attach()) {
    log_line("cannot attach the callback thread to the JVM, so the driver aborts");
    return abort_();
  }
  native_method(env_, [&](Java java) {
    if (!attached)
      set_context_class_loader(java, java.local_ref(java->NewLocalRef(class_loader_.get())));
    LocalRef driver = java.local_ref(java->NewLocalRef(driver_.get()));
    if (!driver) return abort_();
    LocalRef receiver = java.local_ref(java->GetObjectField(driver.get(), receiver_));
    java.require(receiver.get(), kind_);
    callback(java, {java, std::move(driver), std::move(receiver)});
  });
  if (env_->ExceptionCheck() == JNI_TRUE) {
    env_->ExceptionDescribe();
    env_->ExceptionClear();
    log_line("a callback of the " + kind_ + " threw an exception, so the driver aborts");
    abort_();
  }
  if (std::chrono::steady_clock::now() - attached_at_ > kAttachedMax) detach();
}

}  // namespace meseta::libmesos
