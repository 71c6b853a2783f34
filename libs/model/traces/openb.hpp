// These functions read the Alibaba GPU cluster trace of 2023 (openb), which consists of one CSV
// file of nodes and one CSV file of pods.
//
// Each pod has a creation time, a deletion time and, in most cases, a scheduling time. The times
// are in seconds since the start of the trace or since 1970. In the second case, the trace starts
// when the first pod is created. Each pod becomes a job:
//
//     created       scheduled                deleted
//        |--- waited ---|-------- ran -----------|    it runs for deleted - scheduled, or
//        |----------------- alive ---------------|    deleted - created if it was never scheduled
//
// The job is submitted at the pod's creation time, and its running time starts when it is placed. A
// job that is still waiting at the pod's deletion time is withdrawn. The job ends as FAILED if the
// pod's phase is Failed, and otherwise as FINISHED.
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
  // The share of each GPU card that the pod needs, in thousandths. 0 if it needs no cards.
  std::uint32_t gpu_milli = 0;
  // The GPU models that the pod can use, sorted and without duplicates. Empty if it can use any
  // model.
  std::vector<std::string> gpu_spec;
  std::string qos;
  OpenbPhase phase = OpenbPhase::Running;
  Duration created;  // The creation time. All times of a pod count from the start of the trace.
  Duration deleted;
  std::optional<Duration> scheduled;

  friend bool operator==(const OpenbPod&, const OpenbPod&) = default;
};

// Says which data of a pod list a scenario uses. The columns for unused data may be missing from
// the file.
struct OpenbUse {
  bool submit = true;  // True if the creation times of the pods are used.
  // True if the scenario uses when and how the pods ended. The creation times are then required
  // too.
  bool end = true;
};

// Parses a list of nodes with the columns sn,cpu_milli,memory_mib,gpu,model. `file` is the file's
// name in error messages. An empty list is an error, here and for pods.
[[nodiscard]] Result<std::vector<TraceNode>> parse_openb_nodes(std::string_view bytes,
                                                               std::string_view file);

// Parses a list of pods with the columns name, cpu_milli, memory_mib, num_gpu, gpu_milli, gpu_spec,
// qos, pod_phase, creation_time, deletion_time and scheduled_time. The pods are sorted by creation
// time, and pods with the same time keep the order of the file.
[[nodiscard]] Result<std::vector<OpenbPod>> parse_openb_pods(std::string_view bytes,
                                                             std::string_view file);

// Like parse_openb_pods(), but the columns that `use` does not need may be missing. In both
// functions, gpu_spec and qos are optional: without them, pods can use any GPU model and have no
// class of service.
[[nodiscard]] Result<std::vector<OpenbPod>> read_openb_pods(std::string_view bytes,
                                                            std::string_view file, OpenbUse use);

// These two functions work like parse_openb_nodes() and read_openb_pods(), but report in `warnings`
// what they skipped. If `warnings` is not null, a few rows of pods that cannot be parsed are
// skipped instead of causing an error.
[[nodiscard]] Result<std::vector<TraceNode>> read_openb_node_table(
    std::string_view bytes, std::string_view file, std::vector<std::string>* warnings);
[[nodiscard]] Result<std::vector<OpenbPod>> read_openb_pod_table(
    std::string_view bytes, std::string_view file, OpenbUse use,
    std::vector<std::string>* warnings);

[[nodiscard]] TraceJob job_of(const OpenbPod& pod);

// Returns a sample of 1/`divisor` of the nodes. The nodes of each GPU model, and the nodes without
// cards, are sampled separately. Each group's count is rounded to the nearest integer, but is at
// least one. The largest node of each group (by cards, then CPUs, then memory) is always kept, and
// the other kept nodes are spread evenly over the sizes.
[[nodiscard]] std::vector<TraceNode> thinned(std::vector<TraceNode> nodes, std::uint32_t divisor);

}  // namespace meseta
