// This file implements the functions that the Java class MesosNativeLibrary expects from the native
// library.
#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

// Called by the JVM when it loads the library. Sets MesosNativeLibrary.loaded. The jar leaves this
// to the library, because a framework can also call System.load() directly.
// NOLINTNEXTLINE(readability-identifier-naming): the JVM's name.
extern "C" JNIEXPORT jint JNICALL JNI_OnLoad(JavaVM* vm, void* /*reserved*/) {
  void* env = nullptr;
  if (vm->GetEnv(&env, kJniVersion) != JNI_OK) return JNI_ERR;
  native_method(static_cast<JNIEnv*>(env), [](Java java) {
    const LocalRef type = java.find_class("org/apache/mesos/MesosNativeLibrary");
    jfieldID loaded = java.checked(java->GetStaticFieldID(as_class(type), "loaded", "Z"));
    java->SetStaticBooleanField(as_class(type), loaded, JNI_TRUE);
  });
  return kJniVersion;
}

// Returns 1.11.0, the Mesos version whose interface this library implements. Marathon exits if the
// version is below 1.5.0.
MESOS_NATIVE(jobject, MesosNativeLibrary__1version)(JNIEnv* env, jclass) {
  return native_method(env, [](Java java) {
    const char* const type = "org/apache/mesos/MesosNativeLibrary$Version";
    return java.construct(type, "(JJJ)V", jlong{1}, jlong{11}, jlong{0}).release();
  });
}

}  // namespace meseta::libmesos
