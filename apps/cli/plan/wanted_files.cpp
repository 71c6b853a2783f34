#include "cli/plan/wanted_files.hpp"

#include <cstdint>

#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"
#include "text/numbers.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kWantedTasksMax = 1'000'000;

}  // namespace

std::vector<Flag> wanted_file_flags() {
  return {{.name = "file",
           .value = "PATH",
           .help = "Workloads to add: Kubernetes manifests, a folder of manifests, a services "
                   "file, or - for the standard input.",
           .repeatable = true,
           .standard = "none"},
          {.name = "namespace",
           .value = "NAME",
           .help = "Namespace for manifests that do not specify one.",
           .standard = "default"}};
}

Result<planning::Manifests> read_wanted_files(const Flags& flags, const Scenario& scenario) {
  if (!flags.has("file")) {
    if (flags.has("namespace"))
      return refuse("--namespace: this flag applies only to manifests given with --file");
    return planning::Manifests{};
  }
  DiskFiles disk;
  auto files = planning::read_manifests(flags.all("file"), scenario, disk,
                                        flags.get("namespace").value_or("default"));
  TRY(files);
  std::uint64_t tasks = 0;
  for (const planning::WantedWorkload& one : files->workloads)
    tasks += one.rules.every_agent ? planning::agent_count(scenario) : one.count;
  if (tasks <= kWantedTasksMax) return files;
  return refuse("--file: the workloads have " + counted(tasks, "task") + "; expected at most " +
                with_separators(kWantedTasksMax));
}

}  // namespace meseta::cli
