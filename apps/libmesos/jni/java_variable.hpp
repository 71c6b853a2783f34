// This file converts between a StateVariable and the Java object that owns it, an
// org.apache.mesos.state.Variable.
#pragma once

#include <memory>

#include "libmesos/jni/java.hpp"
#include "libmesos/state/state_variable.hpp"

namespace meseta::libmesos {

[[nodiscard]] LocalRef java_variable(Java java, SharedVariable variable);
[[nodiscard]] SharedVariable variable_of(Java java, jobject variable);

}  // namespace meseta::libmesos
