// An image check is a health check that stands for the HEALTHCHECK of the task's image.
//
// The API of Mesos has no such check, so it is a command with the program below. Its arguments are
// the interval, the timeout, the grace and the interval during the grace, all in nanoseconds, and
// the number of failures. Each replaces the value of the image, unless it is 0. Only agents with
// the ability ImageChecks know this program.
#pragma once

namespace meseta::api {

inline constexpr const char* kImageCheckProgram = "/meseta/healthcheck-of-the-image";

}  // namespace meseta::api
