// An image check is a health check that tells the agent to run the HEALTHCHECK of the task's image.
//
// The Mesos API has no such check, so it is expressed as a command check whose program is
// kImageCheckProgram. The arguments are the interval, the timeout, the grace period and the
// interval during the grace period, all in nanoseconds, and then the number of allowed failures.
// Each argument overrides the image's value, unless it is 0. Only agents with the ability
// ImageChecks recognize this program.
#pragma once

namespace meseta::api {

inline constexpr const char* kImageCheckProgram = "/meseta/healthcheck-of-the-image";

}  // namespace meseta::api
