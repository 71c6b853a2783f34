// Authentication lists the messages that a v0 driver and a master exchange to authenticate a
// principal.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/v0/message.hpp"

namespace meseta::api::v0 {

enum class Authentication : std::uint8_t {
  Request,     // Carries the scheduler's pid.
  Mechanisms,  // Carries the one mechanism that the master offers.
  Start,       // Carries the mechanism that the driver has chosen.
  Step,        // Carries the challenge or the response.
  Completed,
  Failed,  // Authentication was refused, and the driver does not retry.
  Error,   // Carries an error message. The driver retries.
};

// Returns the kind of authentication message that has this protobuf type name, or std::nullopt for
// any other message.
[[nodiscard]] std::optional<Authentication> authentication_named(std::string_view name);
// Returns the value that an authentication message carries, or std::nullopt if `body` has no value
// or cannot be parsed.
[[nodiscard]] std::optional<std::string> authentication_value(std::string_view body);
[[nodiscard]] Message authentication(Authentication kind, const std::string& value = "");

}  // namespace meseta::api::v0
