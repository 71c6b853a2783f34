// Service labels are the labels by which a plan finds the service that a task's rules belong to.
#pragma once

#include <string_view>

namespace meseta::planning {

inline constexpr const char* kServiceLabel = "service";
inline constexpr const char* kNamespaceLabel = "namespace";
// The budget of a task with this label is the `at_least` of its service. The value is one of the
// next two, and says whether a replacement can start before the task stops.
inline constexpr const char* kOrderLabel = ".order";
inline constexpr const char* kStartFirst = "start_first";
inline constexpr const char* kStopFirst = "stop_first";

// Returns true if a plan may assume that a replacement starts before its instance stops. Until the
// instance stops, it counts against the `max` of its spread. A plan evicts it first, so it would
// find room in the same rack or zone although the scheduler finds none.
[[nodiscard]] inline bool plans_start_first(bool stops_first, std::string_view spread,
                                            unsigned spread_max) {
  return !stops_first && (spread_max == 0 || spread == "hostname");
}

}  // namespace meseta::planning
