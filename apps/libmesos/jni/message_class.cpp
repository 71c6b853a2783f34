#include "libmesos/jni/message_class.hpp"

#include <utility>

#include "api/v0/old_parsers.hpp"

namespace meseta::libmesos {

namespace {

using api::v0::Release;

template <class Message>
std::string downgrade_as(const std::string& bytes, Release release) {
  Message message;
  if (!message.ParsePartialFromString(bytes)) return bytes;
  api::v0::fit(message, release);
  return message.SerializePartialAsString();
}

// Converts the serialized message of type `name` to the format of an older Mesos release.
// TaskStatus is not handled here, because the driver already maps task states that the jar does not
// know.
std::string downgrade_message(const std::string& name, const std::string& bytes, Release release) {
  if (name == "Offer") return downgrade_as<mesos::v1::Offer>(bytes, release);
  if (name == "TaskInfo") return downgrade_as<mesos::v1::TaskInfo>(bytes, release);
  if (name == "ExecutorInfo") return downgrade_as<mesos::v1::ExecutorInfo>(bytes, release);
  if (name == "FrameworkInfo") return downgrade_as<mesos::v1::FrameworkInfo>(bytes, release);
  if (name == "SlaveInfo") return downgrade_as<mesos::v1::AgentInfo>(bytes, release);
  return bytes;
}

}  // namespace

std::string protos_type(const std::string& name) {
  return "Lorg/apache/mesos/Protos$" + name + ";";
}

MessageClass::MessageClass(Java java, std::string name, const std::string& outer)
    : name_(std::move(name)) {
  const std::string type = outer + "$" + name_;
  class_ = java.global_ref(java.find_class(type.c_str()).get());
  to_bytes_ = java.method(type.c_str(), "toByteArray", "()[B");
  parse_ = java.checked(
      java->GetStaticMethodID(as_class(class_), "parseFrom", ("([B)L" + type + ";").c_str()));
}

std::string MessageClass::bytes_of(Java java, jobject message) const {
  java.require(message, as_class(class_), name_);
  return java.bytes_of(java.local_ref(java->CallObjectMethod(message, to_bytes_)).get(), name_);
}

std::vector<std::string> MessageClass::bytes_of_each(Java java, jobject collection) const {
  return java.elements_of(collection, [&](jobject message) { return bytes_of(java, message); });
}

LocalRef MessageClass::parse(Java java, const std::string& bytes) const {
  const auto attempt = [&](const std::string& form) {
    return java->CallStaticObjectMethod(as_class(class_), parse_, java.byte_array(form).get());
  };
  jobject message = attempt(bytes);
  for (const Release release : {Release::From028, Release::From022, Release::From020}) {
    if (java->ExceptionCheck() == JNI_FALSE) break;
    // IOException is the base class of InvalidProtocolBufferException.
    java.clear_exception("java/io/IOException");
    message = attempt(downgrade_message(name_, bytes, release));
  }
  return java.local_ref(message);
}

}  // namespace meseta::libmesos
