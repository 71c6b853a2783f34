// A service update is the part of `meseta up` that makes one service or job what its file says. It
// decides whether that takes a new version, and words the result for the user.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "engine/base/result.hpp"
#include "services/change_facts.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct Updated {
  std::string text;
  bool is_changed = false;
};

// Adds the service to the state if it is new. `followers` are the jobs that follow a schedule.
// After a refusal, the state can be partly changed.
[[nodiscard]] Result<Updated> apply_spec(State& state, ServiceSpec spec, bool is_in_project,
                                         const ChangeFacts& facts,
                                         const std::set<std::string>& followers);

// Returns the image that a new version of the service with this task runs.
[[nodiscard]] ImageChoice image_for(const Service& service, const TaskSpec& task,
                                    const ChangeFacts& facts);

// Returns a text such as `version 3`.
[[nodiscard]] std::string version_text(const Version& version);
// Each of these returns a part of a line for the user, such as `; changes image, secrets`, or an
// empty text.
[[nodiscard]] std::string image_text(const Service& service, const ImageChoice& found,
                                     bool has_new_version);
[[nodiscard]] std::string changes_text(const TaskSpec& before, const TaskSpec& after);
[[nodiscard]] std::string count_text(std::uint32_t before, std::uint32_t after);

}  // namespace meseta::services
