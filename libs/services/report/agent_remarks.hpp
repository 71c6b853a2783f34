// AgentRemarks are the information about a task that a Meseta agent reports in addition to the
// fields of Mesos. The remarks are sent as labels of a task status, and the scheduler's codec
// stores them in the details of the status update.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/event/info.hpp"
#include "services/instance.hpp"

namespace meseta::services {

inline constexpr const char* kWarningLabel = "meseta.warning";
inline constexpr const char* kCauseLabel = "meseta.cause";
// The values of kCauseLabel.
inline constexpr const char* kImageCause = "image";
// The image registry has refused the pull because a valid login was missing.
inline constexpr const char* kLoginCause = "login";
inline constexpr const char* kFilesCause = "files";

// Says what a failed launch could not obtain.
enum class LaunchFailure : std::uint8_t { Image, Files, Login };

struct AgentRemarks {
  // A warning about fields of the task that the agent ignores. Empty if there is no warning.
  std::string warning;
  // Why the launch failed. It has no value for other causes, or if the agent is older than 0.4.0.
  std::optional<LaunchFailure> cause;
};

// Encodes the values of the labels kWarningLabel and kCauseLabel as the field StatusDetails::data.
[[nodiscard]] Text encode_remarks(std::string_view warning, std::string_view cause);
[[nodiscard]] AgentRemarks remarks_in(const StatusUpdate& status);

}  // namespace meseta::services
