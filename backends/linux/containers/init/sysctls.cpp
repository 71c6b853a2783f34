#include "backends/linux/containers/init/sysctls.hpp"

#include <fcntl.h>

#include <algorithm>
#include <string>

#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

void set_sysctls(const ContainerPlan& plan, const ErrorPipe& errors) {
  if (plan.sysctls.empty()) return;
  // The container's /proc/sys is read-only, and the agent's can be too, so a new one is mounted.
  const Descriptor proc(new_file_system("proc", {}, kNoSuidDevExec));
  errors.check(proc.get() >= 0, "sysctls: /proc");
  for (const auto& [name, value] : plan.sysctls) {
    std::string path = "sys/" + name;
    std::ranges::replace(path, '.', '/');
    const Descriptor file(openat(proc.get(), path.c_str(), O_WRONLY | O_CLOEXEC));
    errors.check(file.get() >= 0 && write_all(file.get(), value) == value.size(),
                 "sysctls: " + name + " = " + value);
  }
}

}  // namespace meseta::init
