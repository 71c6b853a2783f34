#include "api/v0/authentication.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

#include "mesos/internal/messages.pb.h"

namespace meseta::api::v0 {

namespace {

// The protobuf type names, in the order of the enum Authentication.
constexpr std::array<std::string_view, 7> kAuthenticationNames{
    "mesos.internal.AuthenticateMessage",
    "mesos.internal.AuthenticationMechanismsMessage",
    "mesos.internal.AuthenticationStartMessage",
    "mesos.internal.AuthenticationStepMessage",
    "mesos.internal.AuthenticationCompletedMessage",
    "mesos.internal.AuthenticationFailedMessage",
    "mesos.internal.AuthenticationErrorMessage"};

}  // namespace

std::optional<Authentication> authentication_named(std::string_view name) {
  const auto* const found =
      std::find(kAuthenticationNames.begin(), kAuthenticationNames.end(), name);
  if (found == kAuthenticationNames.end()) return std::nullopt;
  return static_cast<Authentication>(found - kAuthenticationNames.begin());
}

std::optional<std::string> authentication_value(std::string_view body) {
  mesos::internal::OneField read;
  // Parse partially, because protobuf would otherwise log an error for a missing field.
  const bool parsed = read.ParsePartialFromArray(body.data(), static_cast<int>(body.size()));
  return parsed && read.has_value() ? std::optional(read.value()) : std::nullopt;
}

Message authentication(Authentication kind, const std::string& value) {
  mesos::internal::OneField body;
  if (!value.empty()) body.set_value(value);
  return {.name = std::string(kAuthenticationNames[static_cast<std::size_t>(kind)]),
          .body = body.SerializePartialAsString()};
}

}  // namespace meseta::api::v0
