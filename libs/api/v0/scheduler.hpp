// A DriverCall is a message of a v0 scheduler driver, as a call of v1. Events go the other way.
//
//     classic message, or mesos.scheduler.Call --translate_call()--> DriverCall --read_call()-->
//     classic messages <--write_driver_messages()-- the master
//
// The first step only renumbers fields, so it is cheap to learn who is calling.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/scheduler.hpp"
#include "api/v0/message.hpp"
#include "api/v0/release.hpp"

namespace meseta::api::v0 {

inline constexpr std::string_view kCallName = "mesos.scheduler.Call";

struct DriverCall {
  enum class Kind : std::uint8_t {
    Subscribe,
    Update,
    Teardown,
    Deactivate,  // It cannot be read: v1 does not have it.
    Nothing,     // The acknowledgement of an update that needs none.
    Other,
  };
  Kind kind = Kind::Other;
  FrameworkId framework;
  bool force = false;      // Of a Subscribe: it may take the framework from another scheduler.
  std::string_view fault;  // Of a Subscribe: why read_call() refuses it.
  std::string bytes;       // A mesos.v1.scheduler.Call.
};

[[nodiscard]] Result<DriverCall> translate_call(std::string_view name, std::string_view body);

// A driver hears of no refusal. So an ACCEPT that cannot be read becomes one of invalid tasks: they
// get an update, and the offers are returned.
[[nodiscard]] Result<SchedulerCall> read_call(const DriverCall& call, const TaskDefaults& defaults);

struct DriverForm {
  std::string master;  // Its pid.
  // In offers. A driver sends the messages for executors there, or to its leader if this is empty.
  std::string agent;
  Release release = Release::From022;
  bool classic = true;  // It has not registered with a Call.
  bool again = false;   // Subscribed is written as FrameworkReregistered.
};

// Empty if drivers have no message for it.
[[nodiscard]] std::vector<Message> write_driver_messages(const Body& message,
                                                         const Subscriber& subscriber,
                                                         const DriverForm& form);
// It ends the driver.
[[nodiscard]] Message framework_error(std::string_view text);

}  // namespace meseta::api::v0
