// A MessageClass is a protobuf class of the jar. It turns objects into bytes and back.
//
// It names no class of protobuf itself, as shaded jars have these in another package.
#pragma once

#include <string>
#include <vector>

#include "libmesos/jni/java.hpp"

namespace meseta::libmesos {

// The type of `Protos.NAME` in a signature.
[[nodiscard]] std::string protos_type(const std::string& name);

class MessageClass {
 public:
  // Only within a native method.
  MessageClass(Java java, std::string name, const std::string& outer = "org/apache/mesos/Protos");

  [[nodiscard]] std::string bytes_of(Java java, jobject message) const;
  [[nodiscard]] std::vector<std::string> bytes_of_each(Java java, jobject collection) const;
  // What an old jar refuses is fitted to ever older releases, until it parses.
  [[nodiscard]] LocalRef parse(Java java, const std::string& bytes) const;

 private:
  std::string name_;
  GlobalRef class_;
  jmethodID to_bytes_ = nullptr;
  jmethodID parse_ = nullptr;
};

}  // namespace meseta::libmesos
