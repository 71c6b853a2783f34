// A MessageClass wraps one protobuf message class of the Mesos jar. It serializes and parses Java
// objects of that class.
//
// The code refers to no class of the protobuf runtime, because shaded jars move these classes to
// another package.
#pragma once

#include <string>
#include <vector>

#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

// Returns the JNI type signature of the Java class `Protos.<name>`.
[[nodiscard]] std::string protos_type(const std::string& name);

class MessageClass {
 public:
  // Looks up the class `name`, which is nested in `outer`. May be called only from within a native
  // method.
  MessageClass(Java java, std::string name, const std::string& outer = "org/apache/mesos/Protos");

  [[nodiscard]] std::string bytes_of(Java java, jobject message) const;
  [[nodiscard]] std::vector<std::string> bytes_of_each(Java java, jobject collection) const;
  // Parses `bytes` into a Java object. If an old jar cannot parse the message, this converts the
  // message to the format of successively older Mesos releases and tries again.
  [[nodiscard]] LocalRef parse(Java java, const std::string& bytes) const;

 private:
  std::string name_;
  GlobalRef class_;
  jmethodID to_bytes_ = nullptr;
  jmethodID parse_ = nullptr;
};

}  // namespace meseta::libmesos
