// Error is a Refusal (an error message) with an ErrorKind, for callers that handle some causes
// specially.
//
// The kind is set where the cause is known, for example from errno, from a status code, or after a
// lookup that finds nothing. Callers test the kind instead of the message, so rewording a message
// changes no behavior. Refusal itself has no kind, because modules depend on its memory layout.
//
// ErrorOr<T> and Result<T> convert to each other, and the conversion to Result loses the kind.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

enum class ErrorKind : std::uint8_t {
  Other,
  NotFound,     // The task, framework, namespace or service does not exist.
  Denied,       // The caller is not authorized.
  Unavailable,  // A limit was reached, and the request had no effect. A retry can succeed later.
  Invalid,      // The request is invalid, so retrying it unchanged cannot succeed.
  Replaced,     // Another client has taken the place of the caller.
  Unsupported,  // The server does not have this feature.
  NeedsTls,     // The server accepts only TLS connections.
  ConnectionRefused,  // The host is reachable, but no process listens on the port.
  TimedOut,           // No answer arrived in time. The request may still have taken effect.
  Misdirected,        // The server redirected the request to an address that did not answer.
  Interrupted,        // The connection was lost after the server had begun to answer.
  TooLarge,           // The answer is larger than the client accepts.
};

struct Error : Refusal {
  // This constructor is implicit, so that refuse() and TRY work in a function that returns ErrorOr.
  Error(Refusal refusal, ErrorKind error_kind = ErrorKind::Other)
      : Refusal(std::move(refusal)), kind(error_kind) {}

  ErrorKind kind;
};

template <class T>
using ErrorOr = std::expected<T, Error>;

inline std::unexpected<Error> refuse_as(ErrorKind kind, std::string message) {
  return std::unexpected<Error>(Error({std::move(message)}, kind));
}

template <class T>
[[nodiscard]] bool failed_as(const ErrorOr<T>& result, ErrorKind kind) {
  return !result && result.error().kind == kind;
}

}  // namespace meseta
