#include "libmesos/jni/java_variable.hpp"

#include <utility>

#include "libmesos/jni/handles.hpp"

namespace meseta::libmesos {

namespace {

using VariableHandles = Handles<const StateVariable>;
constexpr const char* kVariableClass = "org/apache/mesos/state/Variable";

jfieldID variable_field(Java java) { return java.field(kVariableClass, "__variable", "J"); }

}  // namespace

LocalRef java_variable(Java java, SharedVariable variable) {
  LocalRef object = java.construct(kVariableClass, "()V");
  java->SetLongField(object.get(), variable_field(java), VariableHandles::add(std::move(variable)));
  return object;
}

SharedVariable variable_of(Java java, jobject variable) {
  java.require(variable, "variable");
  return VariableHandles::at(java, java->GetLongField(variable, variable_field(java)));
}

MESOS_NATIVE(jobject, state_Variable_value)(JNIEnv* env, jobject self) {
  return native_method(
      env, [&](Java java) { return java.byte_array(variable_of(java, self)->value).release(); });
}

MESOS_NATIVE(jobject, state_Variable_mutate)(JNIEnv* env, jobject self, jobject value) {
  return native_method(env, [&](Java java) {
    const SharedVariable old = variable_of(java, self);
    StateVariable changed{
        .name = old->name, .uuid = old->uuid, .value = java.bytes_of(value, "value")};
    return java_variable(java, std::make_shared<StateVariable>(std::move(changed))).release();
  });
}

MESOS_NATIVE(void, state_Variable_finalize)(JNIEnv* env, jobject self) {
  native_method(env, [&](Java java) {
    VariableHandles::remove(java->GetLongField(self, variable_field(java)));
  });
}

}  // namespace meseta::libmesos
