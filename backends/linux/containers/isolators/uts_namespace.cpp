#include "backends/linux/containers/isolators/uts_namespace.hpp"

#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <climits>

namespace meseta {

namespace {

bool is_container_hostname(const std::string& name) {
  const auto allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '.' || c == '_';
  };
  return name.size() <= HOST_NAME_MAX && std::all_of(name.begin(), name.end(), allowed);
}

}  // namespace

Result<void> plan_hostname(const ContainerConfig& container, ContainerPlan& plan) {
  const std::string& chosen = container.spec.hostname;
  if (!is_container_hostname(chosen)) {
    return refuse("container.hostname: expected at most 64 letters, digits, '-', '.' and '_'");
  }
  plan.hostname = chosen.empty() ? container.id : chosen;
  plan.namespaces |= CLONE_NEWUTS | CLONE_NEWNS;
  // Disable setuid programs such as sudo, because they would trust a hostname that the task has
  // chosen.
  if (!chosen.empty() && container.owner && container.owner->uid != 0)
    plan.no_new_privileges = true;
  return {};
}

Result<void> UtsNamespace::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const api::Container& wants = container.spec;
  if (wants.hostname.empty() || !wants.networks.empty()) return {};
  // The init writes the hostname into copies of these two files. A container with an image gets
  // such copies anyway.
  for (const char* const file : {"/etc/hosts", "/etc/hostname"}) {
    if (!wants.image.empty() || access(file, R_OK) != 0) continue;
    plan.mounts.push_back({.kind = ContainerPlan::Mount::Kind::Agent,
                           .read_only = true,
                           .source = file,
                           .target = file});
  }
  return plan_hostname(container, plan);
}

}  // namespace meseta
