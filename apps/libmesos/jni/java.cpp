#include "libmesos/jni/java.hpp"

#include <new>

namespace meseta::libmesos {

void DeleteGlobal::operator()(jobject object) const {
  void* found = nullptr;
  const bool attached = vm->GetEnv(&found, kJniVersion) == JNI_OK;
  if (!attached && vm->AttachCurrentThreadAsDaemon(&found, nullptr) != JNI_OK) return;
  auto* const env = static_cast<JNIEnv*>(found);
  weak ? env->DeleteWeakGlobalRef(object) : env->DeleteGlobalRef(object);
  if (!attached) vm->DetachCurrentThread();
}

JavaVM* Java::vm() const {
  JavaVM* found = nullptr;
  env_->GetJavaVM(&found);
  return found;
}

void Java::raise(const char* type, std::string_view message) const {
  const LocalRef exception = construct(type, "(Ljava/lang/String;)V", string(message).get());
  env_->Throw(static_cast<jthrowable>(exception.get()));
  throw PendingJavaException();
}

void Java::require(jobject object, std::string_view what) const {
  if (object != nullptr) return;
  raise("java/lang/NullPointerException", std::string(what) + " must not be null");
}

void Java::require(jobject object, jclass type, std::string_view what) const {
  require(object, what);
  if (env_->IsInstanceOf(object, type) == JNI_TRUE) return;
  raise("java/lang/ClassCastException", std::string(what) + " has the wrong class");
}

void Java::translate_exception() const noexcept {
  if (env_->ExceptionCheck() == JNI_TRUE) return;
  const auto pass = [this](const char* type, const char* message) {
    const LocalRef found(env_->FindClass(type), {env_});
    if (found) env_->ThrowNew(as_class(found), message);
  };
  try {
    throw;
  } catch (const std::bad_alloc&) {
    pass("java/lang/OutOfMemoryError", "libmesos cannot allocate native memory");
  } catch (const std::exception& exception) {
    pass("java/lang/RuntimeException", exception.what());
  } catch (...) {
    pass("java/lang/RuntimeException", "libmesos caught an unknown C++ exception");
  }
}

GlobalRef Java::global_ref(jobject object) const {
  GlobalRef kept(env_->NewGlobalRef(object), {.vm = vm()});
  if (object != nullptr && !kept) throw std::bad_alloc();
  return kept;
}

GlobalRef Java::weak_ref(jobject object) const {
  return {checked(env_->NewWeakGlobalRef(object)), {.vm = vm(), .weak = true}};
}

LocalRef Java::find_class(const char* name) const { return local_ref(env_->FindClass(name)); }

jmethodID Java::method(const char* type, const char* name, const char* signature) const {
  return checked(env_->GetMethodID(as_class(find_class(type)), name, signature));
}

jfieldID Java::field(const char* type, const char* name, const char* signature) const {
  return checked(env_->GetFieldID(as_class(find_class(type)), name, signature));
}

void Java::clear_exception(const char* exception_type) const {
  const LocalRef pending(env_->ExceptionOccurred(), {env_});
  if (!pending) return;
  env_->ExceptionClear();
  if (env_->IsInstanceOf(pending.get(), as_class(find_class(exception_type))) == JNI_TRUE) return;
  env_->Throw(static_cast<jthrowable>(pending.get()));
  throw PendingJavaException();
}

LocalRef Java::class_if_present(const char* name) const {
  jclass found = env_->FindClass(name);
  clear_exception("java/lang/NoClassDefFoundError");
  return local_ref(found);
}

jfieldID Java::field_if_present(const char* type, const char* name, const char* signature) const {
  jfieldID found = env_->GetFieldID(as_class(find_class(type)), name, signature);
  clear_exception("java/lang/NoSuchFieldError");
  return found;
}

std::string Java::bytes_of(jobject array, std::string_view what) const {
  require(array, what);
  const jsize size = env_->GetArrayLength(static_cast<jbyteArray>(array));
  std::string bytes(static_cast<std::size_t>(size), '\0');
  env_->GetByteArrayRegion(static_cast<jbyteArray>(array), 0, size,
                           reinterpret_cast<jbyte*>(bytes.data()));
  return bytes;
}

LocalRef Java::byte_array(std::string_view bytes) const {
  const auto size = static_cast<jsize>(bytes.size());
  LocalRef array = local_ref(env_->NewByteArray(size));
  env_->SetByteArrayRegion(static_cast<jbyteArray>(array.get()), 0, size,
                           reinterpret_cast<const jbyte*>(bytes.data()));
  return array;
}

std::string Java::text_of(jobject string, std::string_view what) const {
  require(string, as_class(find_class("java/lang/String")), what);
  jmethodID get_bytes = method("java/lang/String", "getBytes", "(Ljava/lang/String;)[B");
  const LocalRef charset = local_ref(env_->NewStringUTF("UTF-8"));
  return bytes_of(local_ref(env_->CallObjectMethod(string, get_bytes, charset.get())).get(), what);
}

LocalRef Java::string(std::string_view text) const {
  const LocalRef charset = local_ref(env_->NewStringUTF("UTF-8"));
  return construct("java/lang/String", "([BLjava/lang/String;)V", byte_array(text).get(),
                   charset.get());
}

std::chrono::nanoseconds Java::duration_of(jlong count, jobject time_unit) const {
  require(time_unit, "unit");
  jmethodID to_nanos = method("java/util/concurrent/TimeUnit", "toNanos", "(J)J");
  return std::chrono::nanoseconds(checked(env_->CallLongMethod(time_unit, to_nanos, count)));
}

// The method id can be cached, because the classes of java.util are never unloaded.
LocalRef Java::array_of(jobject collection) const {
  static auto* const kToArray = method("java/util/Collection", "toArray", "()[Ljava/lang/Object;");
  require(collection, "Collection");
  LocalRef array = local_ref(env_->CallObjectMethod(collection, kToArray));
  require(array.get(), "Collection.toArray()");
  return array;
}

LocalRef Java::empty_list() const {
  static auto* const kType = global_ref(find_class("java/util/ArrayList").get()).release();
  static auto* const kConstructor = method("java/util/ArrayList", "<init>", "()V");
  return local_ref(env_->NewObject(static_cast<jclass>(kType), kConstructor));
}

void Java::add(jobject to_list, jobject element) const {
  static auto* const kAdd = method("java/util/ArrayList", "add", "(Ljava/lang/Object;)Z");
  env_->CallBooleanMethod(to_list, kAdd, element);
  check();
}

}  // namespace meseta::libmesos
