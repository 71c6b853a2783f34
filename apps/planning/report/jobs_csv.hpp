// jobs.csv has a line for each job or task, with the columns of Batsim's file of that name. Its
// resources are the CPUs of the cluster. docs/reference/results.md describes the columns.
#pragma once

#include <string>
#include <string_view>

#include "planning/report/run_layout.hpp"
#include "planning/report/task_record.hpp"

namespace meseta::planning {

inline constexpr std::string_view kJobsCsvHead =
    "job_id,workload_name,profile,submission_time,requested_number_of_resources,requested_time,"
    "success,final_state,starting_time,execution_time,finish_time,waiting_time,turnaround_time,"
    "stretch,allocated_resources,consumed_energy,metadata\n";

std::string jobs_csv_line(const TaskRecord& task, const RunLayout& layout);

// `cpus:2;mem:1024`, with `gpus` if there are any.
std::string amounts_text(const Usage::Amounts& amounts);

}  // namespace meseta::planning
