// This file lists and recognizes the error messages of masters and agents on which the behavior of
// clients depends.
//
// An ERROR event has only a message, and one HTTP status can have several causes, so clients must
// look at the text. These texts are therefore part of the protocol. Mesos and earlier releases send
// them too, and they must not change. This also applies to the task status messages that `meseta
// execute` parses.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/error.hpp"

namespace meseta::api {

// The beginnings of error responses from endpoints. The engine cannot include this header, so it
// defines its error texts itself.
inline constexpr const char* kUnknownFrameworkText = "Unknown framework";
inline constexpr const char* kUnknownNamespaceText = "unknown namespace";
inline constexpr const char* kUnknownServiceText = "unknown service";
inline constexpr const char* kOtherStreamText = "The Mesos-Stream-Id does not match";
inline constexpr const char* kNotAuthorizedText = "Not authorized";
inline constexpr const char* kTooManyText = "Too many";
inline constexpr const char* kUsesTlsText = "This port uses TLS";

// Returns the kind of error that `text` describes. `text` is the message of an ERROR event, the
// master's reply to an operator, or the body of an HTTP response. An invalid request gives
// ErrorKind::Invalid only if the error is about a role, and otherwise ErrorKind::Other.
[[nodiscard]] ErrorKind classify_error(std::string_view text);

// If `text` says that a call was dropped because it exceeded a rate limit's capacity, returns that
// capacity. Otherwise returns std::nullopt.
[[nodiscard]] std::optional<std::uint64_t> exceeded_call_capacity(std::string_view text);

// If `text` says that an older master has refused an agent because of its protocol version, returns
// the version of the encoding that the master expects. Such a master reports the version only in
// this text.
[[nodiscard]] std::optional<std::uint64_t> encoding_in_refusal(std::string_view text);

// CommandEnd describes how a task's command ended, according to the message of the task's last
// status update.
struct CommandEnd {
  std::optional<std::uint64_t> exit_status = {};
  // The description of the signal that ended the command, from strsignal(). Empty if the message
  // names no signal.
  std::string_view signal = {};
};
[[nodiscard]] CommandEnd command_end_in(std::string_view message);

// Returns true if `message` marks a status update as the master's answer to a reconciliation, with
// the latest task state that the master knows.
[[nodiscard]] bool is_latest_known_state(std::string_view message);

}  // namespace meseta::api
