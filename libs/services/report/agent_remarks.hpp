// AgentRemarks are what an agent of Meseta says about a task beyond the fields of Mesos. They
// travel as labels of a status, and the codec of a scheduler puts them into the details of the
// update.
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
inline constexpr const char* kLoginCause = "login";  // The registry wants another login.
inline constexpr const char* kFilesCause = "files";

// What a launch could not get.
enum class LaunchFailure : std::uint8_t { Image, Files, Login };

struct AgentRemarks {
  std::string warning;                 // About fields that the agent ignores. Empty: there is none.
  std::optional<LaunchFailure> cause;  // Absent for other causes, and from agents before 0.4.0.
};

// Returns the `data` of StatusDetails for the values of the two labels.
[[nodiscard]] Text encode_remarks(std::string_view warning, std::string_view cause);
[[nodiscard]] AgentRemarks remarks_in(const StatusUpdate& status);

}  // namespace meseta::services
