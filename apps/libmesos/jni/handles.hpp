// Handles are the numbers by which Java objects own C++ objects of one type.
//
// They are not addresses, as a finalizer can run twice, or while another thread uses the object.
// All functions are thread-safe.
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
  // Never 0, which a Java object has whose constructor has failed.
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
               "the object is finalized, or was not made by libmesos");
  }

  static void remove(jlong handle) {
    const auto object = find(handle);  // Its destructor can block, so it runs after the lock.
    Handles& all = instance();
    const std::lock_guard lock(all.mutex_);
    all.objects_.erase(handle);
  }

 private:
  // It is never destroyed: threads still run while the process exits.
  static Handles& instance() {
    static auto* const kAll = new Handles;
    return *kAll;
  }

  std::mutex mutex_;
  std::map<jlong, std::shared_ptr<T>> objects_;
  jlong last_ = 0;
};

}  // namespace meseta::libmesos
