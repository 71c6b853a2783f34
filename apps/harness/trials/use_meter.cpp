#include "harness/trials/use_meter.hpp"

#include <unistd.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "harness/processes/descendants.hpp"

namespace meseta::harness {

namespace {

// Returns the resident memory of the process, excluding shared pages such as executables and
// libraries, which all trials share.
std::int64_t private_bytes(const std::string& process) {
  std::int64_t size = 0;
  std::int64_t resident = 0;
  std::int64_t shared = 0;
  std::istringstream(read_file(process + "/statm").value_or("")) >> size >> resident >> shared;
  return (resident - shared) * getpagesize();
}

}  // namespace

TrialUse UseMeter::measure(int starter) {
  TrialUse use{.span = std::exchange(since_, {}).elapsed(),
               .memory_bytes = private_bytes("/proc/self")};
  std::map<std::string, Times> before = std::exchange(threads_, {});
  const auto add_thread = [&](const std::string& thread) {
    Times& now = threads_[thread];
    std::istringstream(read_file(thread + "/schedstat").value_or("")) >> now.ran.ns >>
        now.waited.ns;
    use.ran = use.ran + std::max(now.ran - before[thread].ran, Duration{});
    return std::max(now.waited - before[thread].waited, Duration{});
  };
  for (const int pid : descendants(starter)) {
    const std::string process = "/proc/" + std::to_string(pid);
    use.memory_bytes += private_bytes(process);
    for_each_entry(process + "/task", [&](const std::string& thread) {
      use.waited = std::max(use.waited, add_thread(thread));
    });
  }
  use.waited = use.waited + add_thread("/proc/thread-self");
  return use;
}

}  // namespace meseta::harness
