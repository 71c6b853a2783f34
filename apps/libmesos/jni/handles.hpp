// Handles is a table of the C++ objects of one type that are owned by Java objects. A Java object
// stores a number, the handle, that identifies its C++ object.
//
// A handle is not a pointer, because a finalizer can run twice, or while another thread uses the
// object. All functions are thread-safe.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <utility>

#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

template <class T>
class Handles {
 public:
  // Adds `object` to the table and returns its handle. A handle is never 0, because 0 is the value
  // in a Java object whose constructor has failed.
  [[nodiscard]] static jlong add(std::shared_ptr<T> object) {
    Handles& all = instance();
    const std::lock_guard lock(all.mutex_);
    all.objects_.emplace(++all.last_, std::move(object));
    return all.last_;
  }

  [[nodiscard]] static std::shared_ptr<T> find(jlong handle) {
    Handles& all = instance();
    const std::lock_guard lock(all.mutex_);
    const auto found = all.objects_.find(handle);
    return found == all.objects_.end() ? nullptr : found->second;
  }

  [[nodiscard]] static std::shared_ptr<T> at(Java java, jlong handle) {
    if (auto object = find(handle)) return object;
    java.raise("java/lang/IllegalStateException",
               "the object has been finalized, or was not created by libmesos");
  }

  static void remove(jlong handle) {
    // Hold a reference, so that the object's destructor, which can block, runs after the lock is
    // released.
    const auto object = find(handle);
    Handles& all = instance();
    const std::lock_guard lock(all.mutex_);
    all.objects_.erase(handle);
  }

 private:
  // Returns the table. The table is never destroyed, because threads still run while the process
  // exits.
  static Handles& instance() {
    static auto* const kAll = new Handles;
    return *kAll;
  }

  std::mutex mutex_;
  std::map<jlong, std::shared_ptr<T>> objects_;
  jlong last_ = 0;
};

}  // namespace meseta::libmesos
