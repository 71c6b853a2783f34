// A ServiceUse is what readers are told of the use of one service or job. Its times are by the wall
// clock. docs/reference/services_api.md describes its JSON.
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
  UseFigures figures;  // With its sidecars.
};

// The highest use of the program, or of one sidecar or step, in any instance. It covers the last
// day, but only the time with these requests.
struct UsePeaks {
  std::string companion;  // Empty: the program.
  Duration known;         // For so long it was measured,
  Time latest;            // until then.
  // `cpus` and `throttled` are means of five minutes. The limits are the latest ones.
  UseFigures figures;
};

// The means of the sums over all instances, in the five minutes from `at`. It has no limits.
struct UsePoint {
  Time at;
  UseFigures figures;
};

struct ServiceUse {
  std::string name;
  std::string space;  // Empty for a state folder.
  std::string framework_id;
  std::string framework;       // Its name.
  std::uint64_t measured = 0;  // Instances.
  std::optional<UseFigures> total;
  std::vector<InstanceUse> instances;
  std::vector<VolumeUse> volumes;
  std::vector<UsePeaks> peaks;
  std::vector<UsePoint> history;
};

void write_use(const ServiceUse& use, JsonWriter& json);
// Of an answer of the master. It leaves out the history.
[[nodiscard]] std::vector<ServiceUse> uses_from(Json answer);

inline constexpr const char* kUseRoute = "/services/-/use";

}  // namespace meseta
