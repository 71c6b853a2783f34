// FromExecutor is a message of a v0 executor, translated for the engine. Events go the other way.
//
// Both pass through the codec of the v1 executor API, so the same rules hold.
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

// As the executor has them from its environment.
struct ExecutorIds {
  std::string agent;
  std::string framework;
  std::string executor;
};

struct FromExecutor {
  enum class Kind : std::uint8_t { Register, Reregister, Other };
  Kind kind = Kind::Other;
  ExecutorIds ids;
  ExecutorCall call;    // A SubscribeExecutor, unless the kind is Other.
  std::string refused;  // Why an update of a Reregister is left out, or empty.
};

// `sender` has only the agent's id if no executor has registered with the sender's pid.
[[nodiscard]] Result<FromExecutor> read_from_executor(std::string_view name, std::string_view body,
                                                      const ExecutorIds& sender);

// Writes the messages for one executor.
class ToExecutor {
 public:
  ToExecutor(ExecutorIds ids, Release release, bool reregisters)
      : ids_(std::move(ids)), release_(release), reregisters_(reregisters) {}

  // None if the protocol has no message for the event, as for a group of tasks.
  [[nodiscard]] std::optional<Message> write(const Body& event);

 private:
  ExecutorIds ids_;
  Release release_;
  bool reregisters_;
  std::string framework_info_;  // From ExecutorSubscribed. Each RunTask repeats it.
};

[[nodiscard]] Message reconnect_executor(const ExecutorIds& ids);
// It repeats no ids: else a sender could have bytes of its choice sent to the port that it claims.
[[nodiscard]] Message shutdown_stranger();

}  // namespace meseta::api::v0
