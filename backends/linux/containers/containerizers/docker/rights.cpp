#include "backends/linux/containers/containerizers/docker/rights.hpp"

#include <sys/capability.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <limits>
#include <memory>

#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/parameter_values.hpp"
#include "backends/linux/containers/isolators/capabilities.hpp"
#include "backends/linux/containers/isolators/process_limits.hpp"
#include "backends/linux/containers/isolators/seccomp.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

// Returns the capability bits for a name such as `NET_ADMIN`, `CAP_NET_ADMIN` or `ALL`. Returns 0
// for an unknown name, which the Docker engine rejects later.
std::uint64_t capabilities_named(const std::string& text) {
  std::string name = in_lower_case(text);
  if (name == "all") return ~std::uint64_t{0};
  if (!name.starts_with("cap_")) name.insert(0, "cap_");
  cap_value_t capability = 0;
  return cap_from_name(name.c_str(), &capability) == 0 ? std::uint64_t{1} << capability : 0;
}

void list_capabilities(const char* field, std::uint64_t set, JsonObject& host) {
  for (cap_value_t capability = 0; capability < 64; ++capability) {
    if ((set >> capability & 1U) == 0) continue;
    const std::unique_ptr<char, decltype(&cap_free)> known(cap_to_name(capability), cap_free);
    std::string name = known ? known.get() : "";
    std::transform(name.begin(), name.end(), name.begin(),
                   [](unsigned char letter) { return static_cast<char>(std::toupper(letter)); });
    host.add_text(field, name);
  }
}

// RightsByParameters summarizes what a task's Docker parameters say about its privileges.
struct RightsByParameters {
  explicit RightsByParameters(const api::Container::Docker& docker)
      : privileged(docker.privileged) {
    for (const auto& [name, value] : docker.parameters) {
      if (name == "privileged") privileged = read_bool(value).value_or(false);
      if (name == "cap-drop") dropped |= capabilities_named(value);
      if (name == "user") user = true;
      if (name != "security-opt") continue;
      if (value.starts_with("seccomp")) seccomp = true;
      constexpr std::string_view kOption = "no-new-privileges";
      if (!value.starts_with(kOption)) continue;
      const std::string given = value.substr(std::min(kOption.size() + 1, value.size()));
      new_privileges = !read_bool(given).value_or(false);
    }
  }

  bool privileged;
  bool user = false;
  bool seccomp = false;
  std::optional<bool> new_privileges;
  std::uint64_t dropped = 0;
};

Result<void> check_rights(const api::Container& wants, const RightsByParameters& asked,
                          const DockerOptions& options) {
  if (asked.privileged && (wants.capabilities || wants.bounding || !wants.seccomp.empty())) {
    return refuse(
        "privileged: cannot be combined with capabilities or a seccomp profile in linux_info");
  }
  if (options.no_new_privileges && asked.new_privileges.value_or(false)) {
    return prefix_error("security-opt",
                        refuse("the agent does not allow new privileges (linux/nnp)"));
  }
  return {};
}

// Returns the capabilities that `linux_info` may grant: Docker's default set, and those that the
// agent allows. Other capabilities are not granted, because Mesos ignores `linux_info` for Docker,
// and some frameworks list there the capabilities that they want to drop.
std::uint64_t grantable_capabilities(const DockerOptions& options) {
  std::uint64_t set = options.allowed_capabilities;
  for (const int usual : {CAP_AUDIT_WRITE, CAP_CHOWN, CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID,
                          CAP_KILL, CAP_MKNOD, CAP_NET_BIND_SERVICE, CAP_NET_RAW, CAP_SETFCAP,
                          CAP_SETGID, CAP_SETPCAP, CAP_SETUID, CAP_SYS_CHROOT}) {
    set |= std::uint64_t{1} << usual;
  }
  return set;
}

// Sets the container's capabilities from `linux_info`. Docker has only one set of capabilities:
// root gets all of them, and for other users the set is the upper bound.
Result<void> set_capabilities(const ContainerConfig& container, const RightsByParameters& asked,
                              const DockerOptions& options, DockerBody& body) {
  ContainerPlan plan;
  TRY(CapabilitySets(std::nullopt, std::nullopt).prepare(container, plan));
  if (!plan.bounding) return {};
  const std::uint64_t set = plan.capabilities.value_or(*plan.bounding);
  body.host.add_text("CapDrop", "ALL");
  list_capabilities("CapAdd", set & ~asked.dropped & grantable_capabilities(options), body.host);
  if (container.spec.capabilities.value_or(0) != 0) {
    body.add_order(keeper_protocol::kNeedsRoot, "effective_capabilities");
  }
  return {};
}

Result<void> set_seccomp(const ContainerConfig& container, const DockerOptions& options,
                         DockerBody& body) {
  const auto profile =
      Seccomp(options.seccomp_folder, options.seccomp_profile).profile_of(container);
  if (!profile) return refuse("seccomp: " + profile.error().message);
  if (container.spec.seccomp_unconfined) body.host.add_text("SecurityOpt", "seccomp=unconfined");
  if (*profile) body.host.add_text("SecurityOpt", "seccomp=" + (*profile)->json);
  return {};
}

Result<void> set_process_limits(const ContainerConfig& container, DockerBody& body) {
  ContainerPlan plan;
  TRY(ProcessLimits().prepare(container, plan));
  const auto number = [](std::optional<std::uint64_t> limit) -> std::int64_t {
    constexpr std::uint64_t kMost = std::numeric_limits<std::int64_t>::max();
    return limit && *limit <= kMost ? static_cast<std::int64_t>(*limit) : -1;
  };
  for (const api::Container::Limit& limit : container.spec.limits) {
    body.set_limit(in_lower_case(limit.name), number(limit.soft), number(limit.hard));
  }
  return {};
}

}  // namespace

Result<void> set_rights(const ContainerConfig& container, const DockerOptions& options,
                        DockerBody& body) {
  const RightsByParameters asked(container.spec.docker);
  TRY(check_rights(container.spec, asked, options));
  if (asked.privileged) body.host.set("Privileged", "true");
  bool no_new_privileges = options.no_new_privileges || container.spec.confined;
  // A confined task loses these two capabilities. See confinement.hpp.
  if (container.spec.confined) {
    for (const char* const name : {"CAP_MKNOD", "CAP_NET_RAW"}) body.host.add_text("CapDrop", name);
  }
  if (const auto& owner = container.owner; owner && owner->uid != 0 && !asked.user) {
    body.top.set_text("User", std::to_string(owner->uid) + ":" + std::to_string(owner->gid));
    for (const unsigned group : owner->groups)
      body.host.add_text("GroupAdd", std::to_string(group));
    no_new_privileges = true;  // Otherwise a set-uid program in the image could make the task root.
  } else if (container.spec.ignores_image_user) {
    body.top.set_text("User", std::to_string(geteuid()) + ":" + std::to_string(getegid()));
  }
  if (no_new_privileges && !asked.new_privileges) {
    body.host.add_text("SecurityOpt", "no-new-privileges");
  }
  TRY(set_capabilities(container, asked, options, body));
  if (!asked.seccomp) TRY(set_seccomp(container, options, body));
  return set_process_limits(container, body);
}

}  // namespace meseta::docker
