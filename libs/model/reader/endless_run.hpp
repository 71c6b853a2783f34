// A scenario without `duration` runs until its last task ends, so the reader refuses it if it has a
// service, which never ends. A caller that needs only one moment of the run can use
// lacks_duration() to detect this case, and then read the scenario again with a duration.
#pragma once

#include <string>
#include <vector>

namespace meseta {

// Returns true if the scenario file can be parsed and neither the file nor an override sets
// `duration`.
[[nodiscard]] bool lacks_duration(const std::string& path,
                                  const std::vector<std::string>& overrides);

}  // namespace meseta
