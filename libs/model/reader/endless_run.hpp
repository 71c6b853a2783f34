// A run without `duration` ends with its last task, so the reader refuses such a scenario if it has
// a service. A caller that needs only one moment of the run reads it again with a duration.
#pragma once

#include <string>
#include <vector>

namespace meseta {

// Returns true if the file can be parsed, and neither it nor an override sets `duration`.
[[nodiscard]] bool lacks_duration(const std::string& path,
                                  const std::vector<std::string>& overrides);

}  // namespace meseta
