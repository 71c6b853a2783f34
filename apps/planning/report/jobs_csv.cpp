#include "planning/report/jobs_csv.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"
#include "model/results/csv.hpp"
#include "model/results/measure.hpp"

namespace meseta::planning {

namespace {

std::string_view batsim_state(const TaskRecord& task) {
  using enum TaskRecord::State;
  if (task.state == Pending || task.state == Starting) return "SUBMITTED";
  if (task.state == Running) return "RUNNING";
  if (!task.started) return "REJECTED";
  if (task.state == Finished) return "COMPLETED_SUCCESSFULLY";
  return task.state == Failed ? "COMPLETED_FAILED" : "COMPLETED_KILLED";
}

// Formats CPU ranges as cluster-wide CPU numbers, such as `0-3 6`. A task without CPUs is shown on
// the first CPU of its agent.
std::string interval_set(const CpuSpans& spans, std::int64_t first_cpu) {
  if (spans.empty()) return std::to_string(first_cpu);
  std::string text;
  for (std::size_t i = 0; i < spans.size();) {
    const std::int64_t first = spans[i].begin / kCpuMilli;
    std::int64_t last = first;
    for (; i < spans.size() && spans[i].begin / kCpuMilli <= last + 1; ++i) {
      last = (spans[i].end - 1) / kCpuMilli;
    }
    text.append(text.empty() ? "" : " ").append(std::to_string(first_cpu + first));
    if (last > first) text.append("-").append(std::to_string(first_cpu + last));
  }
  return text;
}

void append_job_field(std::string& line, std::string_view field) { line.append(field) += ','; }

// Appends the columns from starting_time to allocated_resources.
void append_job_run(std::string& line, const TaskRecord& task, const RunLayout& layout) {
  if (!task.started) return append_job_field(line, ",,,,,,");
  const Duration ran = task.ended - *task.started;
  const Duration turnaround = task.ended - task.submitted;
  for (const Duration time :
       {*task.started, ran, task.ended, *task.started - task.submitted, turnaround}) {
    append_job_field(line, decimal(time.ns, 9));
  }
  constexpr std::int64_t kMillion = 1'000'000;
  const Int128 stretch = ran.ns == 0 ? 0 : Int128{turnaround.ns} * kMillion / ran.ns;
  const auto bounded = static_cast<std::int64_t>(std::min<Int128>(stretch, INT64_MAX));
  append_job_field(line, ran.ns == 0 ? "" : decimal(bounded, 6));
  append_job_field(line, interval_set(task.cpus, layout.agents[task.agent].first_cpu));
}

}  // namespace

std::string amounts_text(const Usage::Amounts& amounts) {
  std::string text =
      "cpus:" + decimal(amounts[Usage::Cpus], 3) + ";mem:" + decimal(amounts[Usage::Mem], 3);
  if (amounts[Usage::Gpus] > 0) text += ";gpus:" + decimal(amounts[Usage::Gpus], 3);
  return text;
}

std::string jobs_csv_line(const TaskRecord& task, const RunLayout& layout) {
  const RunLayout::Framework& framework = layout.frameworks[task.framework];
  std::string line;
  line.reserve(256);
  append_job_field(line, csv_field(task.name.view()));
  append_job_field(line, csv_field(framework.name));
  append_job_field(line, task.amounts == Usage::Amounts{} ? "" : amounts_text(task.amounts));
  append_job_field(line, decimal(task.submitted.ns, 9));
  const std::int64_t milli = task.amounts[Usage::Cpus];
  append_job_field(line,
                   std::to_string(std::max<std::int64_t>(1, (milli + kCpuMilli - 1) / kCpuMilli)));
  append_job_field(line, task.estimate ? decimal(task.estimate->ns, 9) : "-1");
  append_job_field(line, task.state == TaskRecord::State::Finished ? "1" : "0");
  append_job_field(line, batsim_state(task));
  append_job_run(line, task, layout);
  append_job_field(line, "-1");
  std::string metadata = "state=";
  metadata.append(task.state_name()).append(";role=");
  metadata.append(task.role.empty() ? framework.role : task.role.view());
  if (task.agent != TaskRecord::kNoAgent) {
    metadata.append(";agent=").append(layout.agents[task.agent].name);
  }
  if (task.preemption) {
    metadata.append(";preempted_for=").append(task.preemption->role.view());
    metadata.append(";cause=").append(task.cause_name());
  }
  line.append(csv_field(metadata)) += '\n';
  return line;
}

}  // namespace meseta::planning
