// The class Java wraps the JNI interface of one thread that is attached to the JVM.
//
//   1. If a Java exception occurs, a function throws PendingJavaException and leaves the exception
//   pending.
//   2. native_method() catches all C++ exceptions, because they must not reach the JVM.
//   3. Every JNI reference is owned by a LocalRef or GlobalRef, so even a thread that never returns
//      to Java leaks no references.
#pragma once

#include <jni.h>

#include <chrono>
#include <exception>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Begins the definition of a native method of the package org.apache.mesos. The JVM first looks up
// the symbol without the argument signature, so an overloaded method must not define that symbol.
#define MESOS_NATIVE(type, name) extern "C" JNIEXPORT type JNICALL Java_org_apache_mesos_##name

namespace meseta::libmesos {

inline constexpr jint kJniVersion = JNI_VERSION_1_6;

struct PendingJavaException {};

struct DeleteLocal {
  JNIEnv* env = nullptr;
  void operator()(jobject object) const { env->DeleteLocalRef(object); }
};
struct DeleteGlobal {
  JavaVM* vm = nullptr;
  bool weak = false;
  void operator()(jobject object) const;  // May be called on any thread, attached or not.
};
using LocalRef = std::unique_ptr<_jobject, DeleteLocal>;
using GlobalRef = std::unique_ptr<_jobject, DeleteGlobal>;

template <class Reference>
jclass as_class(const Reference& reference) {
  return static_cast<jclass>(reference.get());
}

class Java {
 public:
  explicit Java(JNIEnv* env) : env_(env) {}

  JNIEnv* operator->() const { return env_; }
  [[nodiscard]] JavaVM* vm() const;

  void check() const {
    if (env_->ExceptionCheck() == JNI_TRUE) throw PendingJavaException();
  }
  template <class T>
  T checked(T result) const {
    check();
    return result;
  }
  [[noreturn]] void raise(const char* type, std::string_view message) const;
  // Raises NullPointerException if `object` is null. `what` names the object in the message.
  void require(jobject object, std::string_view what) const;
  // Raises NullPointerException if `object` is null, and ClassCastException if it is not an
  // instance of `type`. The check is needed because the JVM does not check the element types of
  // collections.
  void require(jobject object, jclass type, std::string_view what) const;
  // Clears the pending Java exception if it is an instance of `exception_type`. Throws
  // PendingJavaException if any other exception is pending.
  void clear_exception(const char* exception_type) const;
  // Turns the C++ exception that is being handled into a pending Java exception.
  void translate_exception() const noexcept;

  [[nodiscard]] LocalRef local_ref(jobject result) const {
    return checked(LocalRef(result, {env_}));
  }
  [[nodiscard]] GlobalRef global_ref(jobject object) const;
  [[nodiscard]] GlobalRef weak_ref(jobject object) const;

  // Looks up a Java class. The classes of the Mesos jar can be found only from within a native
  // method, because other threads do not have the jar's class loader.
  [[nodiscard]] LocalRef find_class(const char* name) const;
  [[nodiscard]] jmethodID method(const char* type, const char* name, const char* signature) const;
  [[nodiscard]] jfieldID field(const char* type, const char* name, const char* signature) const;
  // class_if_present() and field_if_present() return null if the jar is too old to have the class
  // or the field.
  [[nodiscard]] LocalRef class_if_present(const char* name) const;
  [[nodiscard]] jfieldID field_if_present(const char* type, const char* name,
                                          const char* signature) const;

  template <class... Arguments>
  LocalRef construct(const char* type, const char* signature, Arguments... arguments) const {
    return local_ref(env_->NewObject(as_class(find_class(type)), method(type, "<init>", signature),
                                     arguments...));
  }
  template <class... Arguments>
  LocalRef call_static(const char* type, const char* name, const char* signature,
                       Arguments... arguments) const {
    const LocalRef found = find_class(type);
    jmethodID id = checked(env_->GetStaticMethodID(as_class(found), name, signature));
    return local_ref(env_->CallStaticObjectMethod(as_class(found), id, arguments...));
  }

  [[nodiscard]] std::string bytes_of(jobject array, std::string_view what) const;
  [[nodiscard]] LocalRef byte_array(std::string_view bytes) const;
  // text_of() and string() convert between Java strings and standard UTF-8. JNI's own functions use
  // modified UTF-8, which differs for U+0000 and for characters above U+FFFF.
  [[nodiscard]] std::string text_of(jobject string, std::string_view what) const;
  [[nodiscard]] LocalRef string(std::string_view text) const;
  [[nodiscard]] std::chrono::nanoseconds duration_of(jlong count, jobject time_unit) const;

  // Returns the elements of a Java collection. `convert` turns each Java element into a
  // std::string.
  template <class Convert>
  std::vector<std::string> elements_of(jobject collection, const Convert& convert) const {
    const LocalRef owner = array_of(collection);
    auto* const array = static_cast<jobjectArray>(owner.get());
    std::vector<std::string> elements(static_cast<std::size_t>(env_->GetArrayLength(array)));
    jsize index = 0;
    for (std::string& element : elements) {
      element = convert(local_ref(env_->GetObjectArrayElement(array, index++)).get());
    }
    return elements;
  }
  // Returns a new ArrayList, which the receiver may modify. `convert` turns each of `elements` into
  // a Java object.
  template <class Convert>
  LocalRef list(std::span<const std::string> elements, const Convert& convert) const {
    LocalRef result = empty_list();
    for (const std::string& element : elements) add(result.get(), convert(element).get());
    return result;
  }

 private:
  [[nodiscard]] LocalRef array_of(jobject collection) const;
  [[nodiscard]] LocalRef empty_list() const;
  void add(jobject to_list, jobject element) const;

  JNIEnv* env_;
};

template <class Body>
auto native_method(JNIEnv* env, const Body& body) noexcept {
  const Java java(env);
  try {
    return body(java);
  } catch (...) {
    java.translate_exception();
    return decltype(body(java))();
  }
}

}  // namespace meseta::libmesos
