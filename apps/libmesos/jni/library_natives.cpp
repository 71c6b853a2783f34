// What MesosNativeLibrary expects of the library that it loads.
#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

// The jar leaves `loaded` to the library, as a framework can also call System.load() itself.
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

// The version of Mesos whose interface this is. Marathon exits if it is below 1.5.0.
MESOS_NATIVE(jobject, MesosNativeLibrary__1version)(JNIEnv* env, jclass) {
  return native_method(env, [](Java java) {
    const char* const type = "org/apache/mesos/MesosNativeLibrary$Version";
    return java.construct(type, "(JJJ)V", jlong{1}, jlong{11}, jlong{0}).release();
  });
}

}  // namespace meseta::libmesos
