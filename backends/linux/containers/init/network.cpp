#include "backends/linux/containers/init/network.hpp"

#include <fcntl.h>
#include <sched.h>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

void enter_network(const ContainerPlan& plan, const ErrorPipe& errors) {
  if (plan.network.folder.empty()) return;
  const std::string path = plan.network.folder + init_protocol::kNamespaceFile;
  const Descriptor network(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  errors.check(network.get() >= 0 && setns(network.get(), CLONE_NEWNET) == 0, path);
}

}  // namespace meseta::init
