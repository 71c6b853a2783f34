// An Authentication is a message by which a v0 driver and a master agree on a principal.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/v0/message.hpp"

namespace meseta::api::v0 {

enum class Authentication : std::uint8_t {
  Request,     // With the pid of the scheduler.
  Mechanisms,  // With one of them.
  Start,       // With the mechanism.
  Step,        // With the challenge, or the response.
  Completed,
  Failed,  // The driver gives up.
  Error,   // With a text. The driver tries again.
};

// None: it is the name of another message.
[[nodiscard]] std::optional<Authentication> authentication_named(std::string_view name);
// None: the body has none, or does not parse.
[[nodiscard]] std::optional<std::string> authentication_value(std::string_view body);
[[nodiscard]] Message authentication(Authentication kind, const std::string& value = "");

}  // namespace meseta::api::v0
