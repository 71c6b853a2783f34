// Fuzzes the readers of traces. The jobs that they accept are scaled, and a model is fitted to
// them.
#include <cstdint>
#include <numeric>
#include <string_view>
#include <tuple>
#include <vector>

#include "engine/base/check.hpp"
#include "model/traces/azure.hpp"
#include "model/traces/batsim.hpp"
#include "model/traces/google.hpp"
#include "model/traces/openb.hpp"
#include "model/traces/philly.hpp"
#include "model/traces/sacct.hpp"
#include "model/traces/scaling.hpp"
#include "model/traces/swf.hpp"
#include "model/traces/task_list.hpp"
#include "model/traces/usage_sums.hpp"
#include "model/traces/workload_model.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

namespace {

void check_jobs(const std::vector<TraceJob>& jobs) {
  Duration last;
  for (const TraceJob& job : jobs) {
    CHECK(!job.name.empty() && job.tasks > 0 && last <= job.submit);
    CHECK(job.duration.value_or(Duration{}) >= Duration{});
    last = job.submit;
  }
}

template <class Read>
void use_jobs(const Read& read) {
  if (!read) return;
  const std::vector<TraceJob>& jobs = read->jobs;
  CHECK(!jobs.empty());
  check_jobs(jobs);
  std::vector<std::uint32_t> all(jobs.size());
  std::iota(all.begin(), all.end(), 0);
  check_jobs(scaled_jobs(jobs, all, {.scale_milli = 1300, .shuffled = true}, Choices(1)));
  check_jobs(WorkloadModel(jobs, all).draw({.scale_milli = 1300}, Choices(1)));
}

}  // namespace

void fuzz(std::string_view input) {
  const GoogleMachine largest{.cpus_milli = 4'096'000, .mem_mib = 16'777'216};
  use_jobs(read_batsim(input, "input", {.megaflops = 1000}));
  use_jobs(read_google_instances(input, "input", largest));
  use_jobs(read_azure(input, "input"));
  use_jobs(read_philly_jobs(input, "input", {}));
  use_jobs(read_task_list(input, "input"));
  use_jobs(read_sacct(input, "input"));
  if (std::vector<UsageFile> files; read_usage_files(input, "input", files)) {
    const auto record = merge_usage_files(files);
    if (record) std::ignore = sum_usage(*record, {record->from, record->to, {&UsageTask::role}});
  }
  std::ignore = read_google_machines(input, "input", largest);
  std::ignore = read_philly_machines(input, "input", {});
  std::ignore = parse_openb_nodes(input, "input");
  std::ignore = parse_openb_pods(input, "input");
  std::ignore = read_swf(input, "input");
}

}  // namespace meseta
