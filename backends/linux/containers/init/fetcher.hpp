// Fetcher runs the meseta-fetch command of a container's plan, and reports why it failed. It serves
// every kind of container.
//
// meseta-fetch sees the host's files, and gets the agent's proxy variables but none of the task's
// variables. It switches to the task's user by itself, because the kernel then hides its
// environment from that user.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

class Fetcher {
 public:
  Fetcher();

  // Replaces the calling process with meseta-fetch. Call it in a child of the process that created
  // this object.
  [[noreturn]] void exec(const ContainerPlan& plan, const Ids& user) const;
  // Returns one line for the task's status that says why the fetch failed. `status` is the non-zero
  // status from waitpid(2) of the child that called exec().
  [[nodiscard]] std::string failure(int status) const;

 private:
  Descriptor report_;
};

}  // namespace meseta::init
