// openb.hpp reads the Alibaba GPU cluster trace of 2023 (openb): a CSV file of nodes and one of
// pods.
//
// A pod was created, mostly scheduled, and deleted. The times are in seconds from the start of the
// trace, or since 1970. Then the trace starts with the first creation. A pod becomes a job:
//
//     created       scheduled                deleted
//        |--- waited ---|-------- ran -----------|    it runs for deleted - scheduled, or
//        |----------------- alive ---------------|    deleted - created if it was never scheduled
//
// The job is submitted when the pod was created, and runs for that time from its placement on. A
// job that still waits when its pod was deleted is withdrawn. A pod of phase Failed ends FAILED,
// all others end FINISHED.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "model/traces/trace.hpp"

namespace meseta {

enum class OpenbPhase : std::uint8_t { Running, Succeeded, Failed, Pending };

struct OpenbPod {
  std::string name;
  std::int64_t cpu_milli = 0;
  std::int64_t memory_mib = 0;
  std::uint32_t num_gpu = 0;
  std::uint32_t gpu_milli = 0;        // Thousandths of each card. 0 without cards.
  std::vector<std::string> gpu_spec;  // Models that it can use, sorted, distinct. Empty: any.
  std::string qos;
  OpenbPhase phase = OpenbPhase::Running;
  Duration created;  // All times count from the start of the trace.
  Duration deleted;
  std::optional<Duration> scheduled;

  friend bool operator==(const OpenbPod&, const OpenbPod&) = default;
};

// What a scenario uses of a list of pods. Other columns may be missing.
struct OpenbUse {
  bool submit = true;  // When pods were created.
  bool end = true;     // When and how they ended. Needs `submit`, too.
};

// Columns: sn,cpu_milli,memory_mib,gpu,model. `file` is the name for error messages. A list without
// nodes or pods is an error.
[[nodiscard]] Result<std::vector<TraceNode>> parse_openb_nodes(std::string_view bytes,
                                                               std::string_view file);

// Columns: name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,creation_time,
// deletion_time,scheduled_time. The pods are ordered by creation, then as in the file.
[[nodiscard]] Result<std::vector<OpenbPod>> parse_openb_pods(std::string_view bytes,
                                                             std::string_view file);

// gpu_spec and qos may be missing: then pods can use any GPU, and have no class of service. So may
// be the columns that are not used.
[[nodiscard]] Result<std::vector<OpenbPod>> read_openb_pods(std::string_view bytes,
                                                            std::string_view file, OpenbUse use);

// The same, with `warnings` for what was left out. Unless it is null, a few pods can be unreadable.
[[nodiscard]] Result<std::vector<TraceNode>> read_openb_node_table(
    std::string_view bytes, std::string_view file, std::vector<std::string>* warnings);
[[nodiscard]] Result<std::vector<OpenbPod>> read_openb_pod_table(
    std::string_view bytes, std::string_view file, OpenbUse use,
    std::vector<std::string>* warnings);

[[nodiscard]] TraceJob job_of(const OpenbPod& pod);

// Keeps one node in `divisor`, for each GPU model and for nodes without cards separately, rounded
// to the nearest number but at least one. The largest node is kept (by cards, then CPUs, then
// memory), and others evenly over the sizes.
[[nodiscard]] std::vector<TraceNode> thinned(std::vector<TraceNode> nodes, std::uint32_t divisor);

}  // namespace meseta
