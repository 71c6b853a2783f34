// This file implements the native methods of ZooKeeperState, and the methods of AbstractState that
// start an operation.
#include "libmesos/jni/handles.hpp"
#include "libmesos/jni/java_variable.hpp"
#include "libmesos/state/zookeeper_state.hpp"

namespace meseta::libmesos {

namespace {

jfieldID state_field(Java java) {
  return java.field("org/apache/mesos/state/AbstractState", "__state", "J");
}

ZooKeeperState::Options state_options(Java java, jobject servers, jlong timeout, jobject unit,
                                      jobject znode) {
  return {.servers = java.text_of(servers, "servers"),
          .timeout = java.duration_of(timeout, unit),
          .znode = java.text_of(znode, "znode")};
}

void open_state(Java java, jobject self, const ZooKeeperState::Options& options) {
  const auto state = ZooKeeperState::open(options);
  if (!state) {
    java.raise("java/lang/IllegalArgumentException", "ZooKeeperState: " + state.error().message);
  }
  java->SetLongField(self, state_field(java), Handles<ZooKeeperState>::add(*state));
}

template <class Begin>
jlong begin_operation(JNIEnv* env, jobject self, const Begin& begin) {
  return native_method(env, [&](Java java) {
    const auto state =
        Handles<ZooKeeperState>::at(java, java->GetLongField(self, state_field(java)));
    return Handles<StateFuture>::add(begin(java, *state));
  });
}

}  // namespace

MESOS_NATIVE(
    void,
    state_ZooKeeperState_initialize__Ljava_lang_String_2JLjava_util_concurrent_TimeUnit_2Ljava_lang_String_2)
(JNIEnv* env, jobject self, jobject servers, jlong timeout, jobject unit, jobject znode) {
  native_method(env, [&](Java java) {
    open_state(java, self, state_options(java, servers, timeout, unit, znode));
  });
}

MESOS_NATIVE(
    void,
    state_ZooKeeperState_initialize__Ljava_lang_String_2JLjava_util_concurrent_TimeUnit_2Ljava_lang_String_2Ljava_lang_String_2_3B)
(JNIEnv* env, jobject self, jobject servers, jlong timeout, jobject unit, jobject znode,
 jobject scheme, jobject credentials) {
  native_method(env, [&](Java java) {
    ZooKeeperState::Options options = state_options(java, servers, timeout, unit, znode);
    if (credentials != nullptr) {
      options.scheme = java.text_of(scheme, "scheme");
      options.credentials = java.bytes_of(credentials, "credentials");
    }
    open_state(java, self, options);
  });
}

MESOS_NATIVE(void, state_AbstractState_finalize)(JNIEnv* env, jobject self) {
  native_method(env, [&](Java java) {
    Handles<ZooKeeperState>::remove(java->GetLongField(self, state_field(java)));
  });
}

MESOS_NATIVE(jlong, state_AbstractState__1_1fetch)(JNIEnv* env, jobject self, jobject name) {
  return begin_operation(env, self, [&](Java java, ZooKeeperState& state) {
    return state.fetch(java.text_of(name, "name"));
  });
}

MESOS_NATIVE(jlong, state_AbstractState__1_1store)(JNIEnv* env, jobject self, jobject variable) {
  return begin_operation(env, self, [&](Java java, ZooKeeperState& state) {
    return state.store(variable_of(java, variable));
  });
}

MESOS_NATIVE(jlong, state_AbstractState__1_1expunge)(JNIEnv* env, jobject self, jobject variable) {
  return begin_operation(env, self, [&](Java java, ZooKeeperState& state) {
    return state.expunge(variable_of(java, variable));
  });
}

MESOS_NATIVE(jlong, state_AbstractState__1_1names)(JNIEnv* env, jobject self) {
  return begin_operation(env, self, [](Java, ZooKeeperState& state) { return state.names(); });
}

}  // namespace meseta::libmesos
