#include "services/abilities/container_rights.hpp"

#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "engine/resources/text_form.hpp"
#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {
namespace {

std::vector<std::string> some_capabilities(const std::string& first) {
  return *rc::gen::container<std::vector<std::string>>(
      rc::gen::elementOf(std::vector<std::string>{first, "CHOWN", "KILL", "NET_RAW", "NET_ADMIN"}));
}

RC_GTEST_PROP(ContainerRights, OnlyAGrantGivesACapabilityThatAConfinedContainerLacks, ()) {
  const ContainerSettings container{.capabilities = some_capabilities("SYS_ADMIN"),
                                    .dropped_capabilities = some_capabilities("ALL")};
  const auto has = [](const std::vector<std::string>& names, const std::string& name) {
    return std::ranges::count(names, name) > 0;
  };
  for (const std::string name : {"CHOWN", "KILL", "NET_RAW", "NET_ADMIN", "SYS_ADMIN"}) {
    const bool is_added = has(container.capabilities, name);
    const bool is_dropped =
        has(container.dropped_capabilities, name) || has(container.dropped_capabilities, "ALL");
    RC_ASSERT(has(kept_capabilities(container), name) ==
              (is_added || (!is_dropped && !name.ends_with("_ADMIN"))));
    const bool limits_a_drop =
        (name == "CHOWN" || name == "KILL") && !container.dropped_capabilities.empty();
    RC_ASSERT(has(granted_capabilities(container), name) == (is_added && !limits_a_drop));
  }
}

TEST(ContainerRights, ASysctlBelongsToTheMachineUnlessANamespaceHasIt) {
  for (const char* const name :
       {"vm.max_map_count", "kernel.core_pattern", "kernel.hostname", "net.nf_conntrack_max",
        "net.", "net/../kernel/panic", "net...kernel.panic", "fs.mqueue./../file-max",
        "kernel.shmx", ""}) {
    EXPECT_EQ(scope_of_sysctl(name), SysctlScope::Machine) << name;
    EXPECT_FALSE(is_harmless_sysctl(name)) << name;
  }
  EXPECT_EQ(scope_of_sysctl("fs.mqueue.msg_max"), SysctlScope::Ipc);
  EXPECT_EQ(scope_of_sysctl("net.ipv4.tcp_rmem"), SysctlScope::Network);
  EXPECT_FALSE(is_harmless_sysctl("net.ipv4.tcp_rmem"));
  EXPECT_TRUE(is_harmless_sysctl("net.ipv6.conf.all.disable_ipv6"));
}

TEST(ContainerRights, TheProgramOfAGroupGetsTheGpusThatItsSidecarsLeave) {
  TaskSpec task{.resources = "cpus:1;gpus:1"};
  task.sidecars = {{.name = "side", .resources = "cpus:1;gpus:1"}};
  task.container.all_gpus = true;
  const Operation launch = launch_of(task, {}, *parse_resources("cpus:2;gpus:4"), {});
  const auto& group = std::get<Operation::LaunchGroup>(launch.content);
  EXPECT_EQ(group.tasks.back()->resources->gpus().milli, 3'000);
  EXPECT_TRUE(group.executor->resources.empty());
}

}  // namespace
}  // namespace meseta::services
