// Error is a refusal with a kind, for callers that treat some causes in their own way.
//
// The kind is set where the cause is known: from errno, a status, or a lookup that finds nothing.
// So a message can be reworded, and no behaviour changes. Refusal itself has no kind, because
// modules see its layout.
//
// ErrorOr<T> and Result<T> convert to each other, and a Result loses the kind. tl::expected does
// that by writing over a default T, so there must be one, and it must own nothing.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

enum class ErrorKind : std::uint8_t {
  Other,
  NotFound,           // The task, framework, namespace or service does not exist.
  Denied,             // The caller is not authorized.
  Unavailable,        // A limit is reached, and the request had no effect. It can succeed later.
  Invalid,            // The request cannot succeed as it is.
  Replaced,           // Another client has taken the place of the caller.
  Unsupported,        // The server does not have this feature.
  NeedsTls,           // The server takes no plain connection.
  ConnectionRefused,  // The host answers, and no process listens on the port.
  TimedOut,           // The request may have had its effect.
  Misdirected,        // The server has redirected the request to an address that gave no answer.
  Interrupted,        // The connection was lost after the server had begun to answer.
  TooLarge,           // The answer has more bytes than the client takes.
};

struct Error : Refusal {
  // Implicit, so that refuse() and TRY work in a function that returns ErrorOr.
  Error(Refusal refusal, ErrorKind its_kind = ErrorKind::Other)
      : Refusal(std::move(refusal)), kind(its_kind) {}

  ErrorKind kind;
};

template <class T>
using ErrorOr = tl::expected<T, Error>;

inline tl::unexpected<Error> refuse_as(ErrorKind kind, std::string message) {
  return tl::unexpected<Error>(Error({std::move(message)}, kind));
}

template <class T>
[[nodiscard]] bool failed_as(const ErrorOr<T>& result, ErrorKind kind) {
  return !result && result.error().kind == kind;
}

}  // namespace meseta
