// A DriverCall is a message from a v0 scheduler driver, converted into a v1 call. This file also
// converts the master's events into v0 messages.
//
//     classic message, or mesos.scheduler.Call --translate_call()--> DriverCall --read_call()-->
//     classic messages <--write_driver_messages()-- the master
//
// translate_call() only renumbers fields, so finding out which framework is calling is cheap.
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
    Deactivate,  // v1 has no such call, so it must not be passed to read_call().
    Nothing,  // A call to ignore: the acknowledgement of an update that needs no acknowledgement.
    Other,
  };
  Kind kind = Kind::Other;
  FrameworkId framework;
  // For a Subscribe: true if the caller may take the framework over from another scheduler.
  bool force = false;
  // For a Subscribe: the reason why read_call() will refuse the call. Empty if there is none.
  std::string_view refusal;
  std::string bytes;  // The call as a serialized mesos.v1.scheduler.Call.
};

[[nodiscard]] Result<DriverCall> translate_call(std::string_view name, std::string_view body);

// Validates `call` and translates it for the engine. A v0 driver gets no response to a refused
// call. So an ACCEPT that cannot be parsed becomes an ACCEPT of invalid tasks: each task gets a
// status update, and the offers are returned.
[[nodiscard]] Result<SchedulerCall> read_call(const DriverCall& call, const TaskDefaults& defaults);

struct DriverForm {
  std::string master;  // The master's libprocess pid.
  // The pid that offers give as the agent's pid. A driver sends its messages for executors to this
  // pid, or to the leading master if the pid is empty.
  std::string agent;
  Release release = Release::From022;
  bool classic = true;  // True if the driver registered with a classic message instead of a Call.
  bool reregisters = false;  // If true, Subscribed is written as a FrameworkReregisteredMessage.
};

// Returns the v0 messages for `message`. The list is empty if v0 has no equivalent.
[[nodiscard]] std::vector<Message> write_driver_messages(const Body& message,
                                                         const Subscriber& subscriber,
                                                         const DriverForm& form);
// Returns a FrameworkErrorMessage, which makes the driver abort.
[[nodiscard]] Message framework_error(std::string_view text);

}  // namespace meseta::api::v0
