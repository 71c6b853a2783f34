// The error texts are those words of a master or an agent on which the behaviour of a client
// depends.
//
// An ERROR event has only a message, and one status of HTTP has several causes. So the words are a
// part of the protocol: Mesos and earlier releases send them too, and they must not change. The
// same holds for the messages of task statuses that `meseta execute` reads.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/error.hpp"

namespace meseta::api {

// How the bodies of endpoints begin. The engine, which cannot include this, has its own texts.
inline constexpr const char* kUnknownFrameworkText = "Unknown framework";
inline constexpr const char* kUnknownNamespaceText = "unknown namespace";
inline constexpr const char* kUnknownServiceText = "unknown service";
inline constexpr const char* kOtherStreamText = "The Mesos-Stream-Id does not match";
inline constexpr const char* kNotAuthorizedText = "Not authorized";
inline constexpr const char* kTooManyText = "Too many";
inline constexpr const char* kUsesTlsText = "This port uses TLS";

// `text` is the message of an ERROR event or of the master's reply to an operator, or the body of
// an answer. Of the invalid requests, only those with invalid roles are told from Other.
[[nodiscard]] ErrorKind classify_error(std::string_view text);

// The capacity of the rate limit, if that is why a call was dropped.
[[nodiscard]] std::optional<std::uint64_t> exceeded_call_capacity(std::string_view text);

// Returns the encoding that a master of an earlier release expects, if that is why it has refused
// an agent. Such a master names its encoding in no field.
[[nodiscard]] std::optional<std::uint64_t> encoding_in_refusal(std::string_view text);

// CommandEnd is what the message of a task's last status says about the end of its command.
struct CommandEnd {
  std::optional<std::uint64_t> exit_status = {};
  std::string_view signal = {};  // The description from strsignal(). Empty if none is named.
};
[[nodiscard]] CommandEnd command_end_in(std::string_view message);

// Returns true if the master has answered a reconciliation with the state that it knows.
[[nodiscard]] bool is_latest_known_state(std::string_view message);

}  // namespace meseta::api
