// Fetcher runs the meseta-fetch of a plan, for any kind of container, and says why it failed.
//
// The program has the files of the host, the agent's proxies and none of the task's variables. It
// changes to the task's user itself: the kernel then hides its environment from that user.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

class Fetcher {
 public:
  Fetcher();

  // A child of the process that has made this object becomes the program.
  [[noreturn]] void exec(const ContainerPlan& plan, const Ids& user) const;
  // One line for the task's status. `status`: of that child, as from waitpid(2), and not 0.
  [[nodiscard]] std::string failure(int status) const;

 private:
  Descriptor report_;
};

}  // namespace meseta::init
