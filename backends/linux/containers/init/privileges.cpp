#include "backends/linux/containers/init/privileges.hpp"

#include <grp.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <linux/securebits.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <csignal>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/named_limits.hpp"

namespace meseta::init {

namespace {

constexpr int kCapabilitiesMax = 64;

bool in_capability_set(std::uint64_t set, int capability) { return (set >> capability & 1U) != 0; }

std::string name_of_limit(int resource) {
  const auto* const found = std::ranges::find(kNamedLimits, resource, &NamedLimit::resource);
  return found == std::end(kNamedLimits) ? std::to_string(resource) : found->name;
}

void set_limits(const ContainerPlan& plan, const ErrorPipe& errors) {
  for (const ContainerPlan::Limit& limit : plan.limits) {
    const rlimit both{.rlim_cur = limit.soft, .rlim_max = limit.hard};
    errors.check(setrlimit(static_cast<__rlimit_resource_t>(limit.resource), &both) == 0,
                 "cannot set the limit " + name_of_limit(limit.resource));
  }
}

// Permanently drops every capability that is not in `allowed` from the bounding set. Not even a
// program with file capabilities can regain them.
void limit_bounding_set(std::uint64_t allowed, const ErrorPipe& errors) {
  for (int capability = 0; capability < kCapabilitiesMax; ++capability) {
    if (in_capability_set(allowed, capability)) continue;
    // EINVAL means that the kernel does not know this capability.
    const bool dropped = prctl(PR_CAPBSET_DROP, capability) == 0 || errno == EINVAL;
    errors.check(dropped, "bounding set");
  }
}

// Gives this process exactly the capabilities in `set`. They are also added to the ambient set, so
// that they survive execve(2).
void set_own_capabilities(std::uint64_t set, const ErrorPipe& errors) {
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  __user_cap_data_struct data[2]{};
  for (int half = 0; half < 2; ++half) {
    const auto bits = static_cast<std::uint32_t>(set >> (32 * half));
    data[half] = {.effective = bits, .permitted = bits, .inheritable = bits};
  }
  errors.check(syscall(SYS_capset, &header, data) == 0, "capabilities");
  for (int capability = 0; capability < kCapabilitiesMax; ++capability) {
    if (!in_capability_set(set, capability)) continue;
    errors.check(prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_RAISE, capability, 0, 0) == 0,
                 "ambient capabilities");
  }
}

void set_ids(const Ids& owner, std::vector<gid_t> groups, const ErrorPipe& errors) {
  if (owner.is_current && groups.empty()) return;
  groups.insert(groups.end(), owner.groups.begin(), owner.groups.end());
  errors.check(setgroups(groups.size(), groups.data()) == 0, "groups");
  errors.check(setresgid(owner.gid, owner.gid, owner.gid) == 0, "group");
  errors.check(setresuid(owner.uid, owner.uid, owner.uid) == 0, "user");
}

void install_seccomp_filter(const std::string& program, const ErrorPipe& errors) {
  std::vector<sock_filter> code(program.size() / sizeof(sock_filter));
  std::copy_n(program.data(), code.size() * sizeof(sock_filter),
              reinterpret_cast<char*>(code.data()));
  const sock_fprog filter{.len = static_cast<unsigned short>(code.size()), .filter = code.data()};
  errors.check(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0, "seccomp");
}

}  // namespace

Ids parse_ids(std::string_view text) {
  if (text == init_protocol::kSameOwner)
    return {.uid = geteuid(), .gid = getegid(), .groups = {}, .is_current = true};
  std::vector<unsigned> numbers;
  while (!text.empty()) {
    unsigned number = 0;
    const auto end = std::from_chars(text.data(), text.data() + text.size(), number).ptr;
    numbers.push_back(number);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (!text.empty()) text.remove_prefix(1);
  }
  // An invalid text gives an invalid user.
  numbers.resize(std::max<std::size_t>(numbers.size(), 2), ~0U);
  return {.uid = numbers[0], .gid = numbers[1], .groups = {numbers.begin() + 2, numbers.end()}};
}

void drop_privileges(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors) {
  set_limits(plan, errors);
  if (plan.bounding) limit_bounding_set(*plan.bounding, errors);
  if (plan.capabilities) {
    // Without SECBIT_NOROOT, root would regain all capabilities of the bounding set at execve(2).
    constexpr unsigned long kNoRoot = SECBIT_KEEP_CAPS | SECBIT_NOROOT | SECBIT_NOROOT_LOCKED;
    errors.check(prctl(PR_SET_SECUREBITS, kNoRoot) == 0, "secure bits");
  }
  set_ids(owner, plan.device_groups, errors);
  if (plan.capabilities) set_own_capabilities(*plan.capabilities, errors);
  // The task must end with its init. Set the signal again, because changing the user resets it.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (plan.no_new_privileges || !plan.seccomp.empty()) {
    errors.check(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0, "no_new_privs");
  }
  if (!plan.seccomp.empty()) install_seccomp_filter(plan.seccomp, errors);
}

}  // namespace meseta::init
