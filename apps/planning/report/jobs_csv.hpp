// This file writes jobs.csv, which has one line for each job or task, with the same columns as
// Batsim's jobs.csv. What Batsim calls resources are the CPUs of the cluster.
// docs/reference/results.md describes the columns.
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

// Formats resources as in `cpus:2;mem:1024`. `gpus` is appended if the amount is not zero.
std::string amounts_text(const Usage::Amounts& amounts);

}  // namespace meseta::planning
