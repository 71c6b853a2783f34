// A ServiceUse is the measured resource use of one service or job, as the API returns it. Its times
// are wall-clock times. docs/reference/services_api.md describes its JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/services/use/use_report.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

struct InstanceUse {
  std::string task;
  UseFigures figures;  // The use of the instance, including its sidecars.
};

// The highest use of the main program, or of one sidecar or step, in any instance. It covers the
// last day, but only the time since the resource requests last changed.
struct UsePeaks {
  std::string companion;  // The name of the sidecar or step. Empty for the main program.
  Duration measured_for;  // The total time for which measurements exist.
  Time latest;            // The time of the latest measurement.
  // The peak values. `cpus` and `throttled` are the highest five-minute means. The limits are the
  // latest ones.
  UseFigures figures;
};

// One point of a service's history: the total use of all instances, averaged over the five minutes
// that begin at `at`. The limits in `figures` are not set.
struct UsePoint {
  Time at;
  UseFigures figures;
};

struct ServiceUse {
  std::string name;
  std::string space;  // The service's namespace. Empty if the service belongs to a state folder.
  std::string framework_id;
  std::string framework;       // The name of the framework.
  std::uint64_t measured = 0;  // The number of instances that were measured.
  std::optional<UseFigures> total;
  std::vector<InstanceUse> instances;
  std::vector<VolumeUse> volumes;
  std::vector<UsePeaks> peaks;
  std::vector<UsePoint> history;
};

void write_use(const ServiceUse& use, JsonWriter& json);
// Parses the master's response from kUseRoute. The `history` of each service is not read.
[[nodiscard]] std::vector<ServiceUse> uses_from(Json answer);

inline constexpr const char* kUseRoute = "/services/-/use";

}  // namespace meseta
