// A BoundDriver is the native object behind the `__driver` field of a Java driver. It holds the C++
// driver and references to the classes of the Mesos jar. Each driver looks up these classes itself,
// so that no class loader is kept alive forever.
#pragma once

#include <array>
#include <atomic>
#include <memory>
#include <optional>

#include "libmesos/drivers/driver_life.hpp"
#include "libmesos/jni/handles.hpp"
#include "libmesos/jni/message_class.hpp"

namespace meseta::libmesos {

// `Driver` is the C++ driver. `Listener` provides the name of the Java driver class (kDriverClass)
// and the Java classes of the protobuf messages (classes()).
template <class Driver, class Listener>
class BoundDriver {
 public:
  // Creates the native driver for the Java object `self`. The driver's constructor receives
  // `options`, followed by the listener.
  template <class... Options>
  static void initialize(Java java, jobject self, const Options&... options) {
    const auto bound = std::make_shared<BoundDriver>();
    bound->statuses_ = {status(java, "DRIVER_NOT_STARTED"), status(java, "DRIVER_RUNNING"),
                        status(java, "DRIVER_ABORTED"), status(java, "DRIVER_STOPPED")};
    bound->listener_ = std::make_shared<Listener>(java, self, [weak = std::weak_ptr(bound)] {
      if (const auto alive = weak.lock()) alive->driver_->abort();
    });
    bound->driver_.emplace(options..., bound->listener_);
    cached_field() = find_field(java);
    java->SetLongField(self, cached_field(), Handles<BoundDriver>::add(bound));
  }

  static void finalize(JNIEnv* env, jobject self) {
    native_method(env, [&](Java java) {
      Handles<BoundDriver>::remove(java->GetLongField(self, find_field(java)));
    });
  }

  // Calls `body(java, driver, classes)` for the driver of `self`, and converts the DriverStatus
  // that `body` returns into a Java Protos.Status.
  template <class Body>
  static jobject call(JNIEnv* env, jobject self, const Body& body) {
    return native_method(env, [&](Java java) {
      jfieldID field = cached_field();
      if (field == nullptr) field = find_field(java);
      const auto bound = Handles<BoundDriver>::at(java, java->GetLongField(self, field));
      const DriverStatus result = body(java, *bound->driver_, bound->listener_->classes());
      return java->NewLocalRef(bound->statuses_.at(static_cast<std::size_t>(result) - 1).get());
    });
  }
  static jobject call(JNIEnv* env, jobject self, DriverStatus (Driver::*function)()) {
    return call(env, self, [&](Java, Driver& driver, const auto&) { return (driver.*function)(); });
  }

 private:
  static GlobalRef status(Java java, const char* name) {
    const std::string signature = "(Ljava/lang/String;)" + protos_type("Status");
    const LocalRef found = java.call_static("org/apache/mesos/Protos$Status", "valueOf",
                                            signature.c_str(), java.string(name).get());
    return java.global_ref(found.get());
  }
  static jfieldID find_field(Java java) {
    return java.field(Listener::kDriverClass, "__driver", "J");
  }
  // Returns the cached id of the `__driver` field. One id is enough for all drivers, because the
  // JVM loads a native library for only one class loader at a time.
  static std::atomic<jfieldID>& cached_field() {
    static std::atomic<jfieldID> field;
    return field;
  }

  std::array<GlobalRef, 4> statuses_;
  std::shared_ptr<Listener> listener_;
  std::optional<Driver> driver_;
};

}  // namespace meseta::libmesos
