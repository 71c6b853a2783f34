#include "cli/flags/jobs_flag.hpp"

#include <sched.h>

namespace meseta::cli {

namespace {

constexpr std::uint64_t kParallelJobsMax = 1024;

}  // namespace

Flag jobs_flag() {
  return {.name = "jobs",
          .value = "N",
          .help = "Number of parallel runs. It does not change the results.",
          .range = "1 to " + std::to_string(kParallelJobsMax),
          .standard = "the number of cores"};
}

Result<unsigned> jobs_of(const Flags& flags) {
  if (const auto text = flags.get("jobs")) {
    return parse_number("--jobs", *text, 1, kParallelJobsMax).transform([](std::uint64_t number) {
      return static_cast<unsigned>(number);
    });
  }
  cpu_set_t cores;
  if (::sched_getaffinity(0, sizeof cores, &cores) != 0) return 1U;
  return static_cast<unsigned>(CPU_COUNT(&cores));
}

}  // namespace meseta::cli
