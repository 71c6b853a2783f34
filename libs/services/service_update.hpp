// A service update is the part of `meseta up` that makes one service or job match its file. It
// decides whether a new version is needed, and describes the result for the user.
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

// Updates one service or job to match `spec`, and adds it to the state if it is new. `followers`
// names the jobs that run after a scheduled job. If the function returns an error, the state may be
// partly changed.
[[nodiscard]] Result<Updated> apply_spec(State& state, ServiceSpec spec, bool is_in_project,
                                         const ChangeFacts& facts,
                                         const std::set<std::string>& followers);

// Returns the image that a new version of the service would run, if that version had this task.
[[nodiscard]] ImageChoice image_for(const Service& service, const TaskSpec& task,
                                    const ChangeFacts& facts);

// Returns a text such as `version 3`.
[[nodiscard]] std::string version_text(const Version& version);
// Each of the following three functions returns a part of a message for the user, such as `;
// changes image, secrets`, or an empty string if there is nothing to report.
[[nodiscard]] std::string image_text(const Service& service, const ImageChoice& found,
                                     bool has_new_version);
[[nodiscard]] std::string changes_text(const TaskSpec& before, const TaskSpec& after);
[[nodiscard]] std::string count_text(std::uint32_t before, std::uint32_t after);

}  // namespace meseta::services
