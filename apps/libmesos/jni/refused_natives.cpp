// This file defines the native methods of the Java classes that this library does not support. Each
// method throws an exception that explains this, which is clearer than a missing symbol. The
// methods read no arguments, so one symbol serves all overloads.
#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

namespace {

constexpr const char* kNoLog =
    "the replicated log (Log, LogState); keep the state in ZooKeeperState";
constexpr const char* kNoLevelDb = "LevelDBState; keep the state in ZooKeeperState";
constexpr const char* kNoV1Classes =
    "V0Mesos and V1Mesos; use MesosSchedulerDriver, or a client of the v1 HTTP API";

void refuse_class(JNIEnv* env, const char* what) {
  native_method(env, [&](Java java) {
    java.raise("java/lang/UnsupportedOperationException",
               std::string("Meseta's libmesos does not support ") + what);
  });
}

}  // namespace

MESOS_NATIVE(void, Log_initialize)(JNIEnv* env, jobject) { refuse_class(env, kNoLog); }
MESOS_NATIVE(void, Log_00024Reader_initialize)(JNIEnv* env, jobject) { refuse_class(env, kNoLog); }
MESOS_NATIVE(void, Log_00024Writer_initialize)(JNIEnv* env, jobject) { refuse_class(env, kNoLog); }
MESOS_NATIVE(void, state_LogState_initialize)(JNIEnv* env, jobject) { refuse_class(env, kNoLog); }
MESOS_NATIVE(void, state_LevelDBState_initialize)(JNIEnv* env, jobject) {
  refuse_class(env, kNoLevelDb);
}
MESOS_NATIVE(void, v1_scheduler_V0Mesos_initialize)(JNIEnv* env, jobject) {
  refuse_class(env, kNoV1Classes);
}
MESOS_NATIVE(void, v1_scheduler_V1Mesos_initialize)(JNIEnv* env, jobject) {
  refuse_class(env, kNoV1Classes);
}

// The constructors of these classes always throw, so finalize() is the only other method that can
// be called.
MESOS_NATIVE(void, Log_finalize)(JNIEnv*, jobject) {}
MESOS_NATIVE(void, Log_00024Reader_finalize)(JNIEnv*, jobject) {}
MESOS_NATIVE(void, Log_00024Writer_finalize)(JNIEnv*, jobject) {}
MESOS_NATIVE(void, state_LogState_finalize)(JNIEnv*, jobject) {}
MESOS_NATIVE(void, v1_scheduler_V0Mesos_finalize)(JNIEnv*, jobject) {}
MESOS_NATIVE(void, v1_scheduler_V1Mesos_finalize)(JNIEnv*, jobject) {}

}  // namespace meseta::libmesos
