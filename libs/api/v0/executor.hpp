// FromExecutor is a message from a v0 executor, translated for the engine. ToExecutor translates
// the engine's events into v0 messages.
//
// Both directions use the codec of the v1 executor API, so the rules of that API apply.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "api/executor.hpp"
#include "api/v0/message.hpp"
#include "api/v0/release.hpp"

namespace meseta::api::v0 {

// The ids of an executor, as the executor received them in its environment variables.
struct ExecutorIds {
  std::string agent;
  std::string framework;
  std::string executor;
};

struct FromExecutor {
  enum class Kind : std::uint8_t { Register, Reregister, Other };
  Kind kind = Kind::Other;
  ExecutorIds ids;
  // The translated call. It is a SubscribeExecutor if `kind` is Register or Reregister.
  ExecutorCall call;
  // The reason why an invalid update was dropped from a Reregister message. Empty if none was
  // dropped.
  std::string refusal;
};

// Translates the v0 message of type `name`. `sender` holds the ids of the executor that has
// registered with the sender's pid. If there is no such executor, only the agent id is set.
[[nodiscard]] Result<FromExecutor> read_from_executor(std::string_view name, std::string_view body,
                                                      const ExecutorIds& sender);

// Writes the messages for one executor.
class ToExecutor {
 public:
  ToExecutor(ExecutorIds ids, Release release, bool reregisters)
      : ids_(std::move(ids)), release_(release), reregisters_(reregisters) {}

  // Returns the v0 message for `event`, or std::nullopt if v0 has no such message, as for the
  // launch of a task group.
  [[nodiscard]] std::optional<Message> write(const Body& event);

 private:
  ExecutorIds ids_;
  Release release_;
  bool reregisters_;
  // The serialized FrameworkInfo from the ExecutorSubscribed event. Each RunTask message must
  // include it.
  std::string framework_info_;
};

[[nodiscard]] Message reconnect_executor(const ExecutorIds& ids);
// Returns the shutdown message for an unknown executor. It echoes none of the sender's ids, because
// a sender could otherwise make the agent send arbitrary bytes to the port that the sender claims
// as its own.
[[nodiscard]] Message shutdown_unknown_executor();

}  // namespace meseta::api::v0
