// A guarded policy is the object through which a run calls the policy that a test still owns.
//
// It tells the story what the policy is told, and catches the policy's exceptions, which must not
// pass through the simulator.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/scheduler/policy.hpp"

namespace meseta::test {

class StoryWriter;

// All three arguments must outlive the result. `exception` gets the message of the first exception,
// after which the policy is not called again.
[[nodiscard]] std::unique_ptr<SchedulerPolicy> guard_policy(SchedulerPolicy& policy,
                                                            StoryWriter& story,
                                                            std::optional<std::string>& exception);

}  // namespace meseta::test
