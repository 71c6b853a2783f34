// A guarded policy is a wrapper through which the simulator calls a policy that the test still
// owns.
//
// The wrapper records the policy's callbacks in the test's story. It also catches the policy's
// exceptions, which must not propagate through the simulator.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/scheduler/policy.hpp"

namespace meseta::test {

class StoryWriter;

// Returns a wrapper that forwards all callbacks to `policy`. If the policy throws, the message is
// stored in `exception`, and the policy is not called again. All three arguments must outlive the
// result.
[[nodiscard]] std::unique_ptr<SchedulerPolicy> guard_policy(SchedulerPolicy& policy,
                                                            StoryWriter& story,
                                                            std::optional<std::string>& exception);

}  // namespace meseta::test
