#include "services/abilities/container_rights.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <span>

namespace meseta::services {

namespace {

constexpr auto kConfinedCapabilityNames = std::to_array<std::string_view>(
    {"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "NET_BIND_SERVICE",
     "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"});

// In these lists, `*` stands for any characters.
constexpr auto kIpcSysctls = std::to_array<std::string_view>(
    {"fs.mqueue.*", "kernel.msgmax", "kernel.msgmnb", "kernel.msgmni", "kernel.sem",
     "kernel.shm_rmid_forced", "kernel.shmall", "kernel.shmmax", "kernel.shmmni"});

// Some kernels show these settings in every network namespace, but keep a single value for the
// whole machine.
constexpr auto kSharedNetworkSysctls = std::to_array<std::string_view>(
    {"net.ipv4.tcp_allowed_congestion_control", "net.netfilter.nf_conntrack_buckets",
     "net.netfilter.nf_conntrack_expect_max", "net.netfilter.nf_conntrack_max",
     "net.netfilter.nf_hooks_lwtunnel", "net.netfilter.nf_log_all_netns", "net.nf_conntrack_max"});

constexpr auto kHarmlessSysctls = std::to_array<std::string_view>(
    {"kernel.domainname", "kernel.shm*", "net.core.somaxconn", "net.ipv4.conf.*",
     "net.ipv4.icmp_echo_ignore_*", "net.ipv4.ip_forward", "net.ipv4.ip_local_*",
     "net.ipv4.ip_nonlocal_bind", "net.ipv4.ip_unprivileged_port_start",
     "net.ipv4.ping_group_range", "net.ipv4.tcp_fin_timeout", "net.ipv4.tcp_keepalive_*",
     "net.ipv4.tcp_max_syn_backlog", "net.ipv4.tcp_*retries*", "net.ipv4.tcp_syncookies",
     "net.ipv4.tcp_tw_reuse", "net.ipv6.bindv6only", "net.ipv6.conf.*.disable_ipv6",
     "net.ipv6.conf.*.forwarding"});

bool matches_sysctl(std::string_view pattern, std::string_view name) {
  const std::size_t star = pattern.find('*');
  if (star == std::string_view::npos) return pattern == name;
  if (!name.starts_with(pattern.substr(0, star))) return false;
  for (std::size_t rest = star; rest <= name.size(); ++rest) {
    if (matches_sysctl(pattern.substr(star + 1), name.substr(rest))) return true;
  }
  return false;
}

bool lists_sysctl(std::span<const std::string_view> patterns, std::string_view name) {
  return std::ranges::any_of(patterns,
                             [&](std::string_view one) { return matches_sysctl(one, name); });
}

// Returns true if `name` is a well-formed name of a kernel setting. Its dots become the slashes of
// a path below /proc/sys, and no name that passes this check can lead outside of that folder.
bool is_sysctl_name(std::string_view name) {
  constexpr std::size_t kBytesMax = 200;
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";
  return name.size() <= kBytesMax && name.find_first_not_of(kLetters) == std::string_view::npos &&
         name.find("..") == std::string_view::npos && !name.ends_with('.');
}

}  // namespace

std::vector<std::string> kept_capabilities(const ContainerSettings& container) {
  std::set<std::string> kept{"MKNOD", "NET_RAW"};
  for (const std::string_view name : kConfinedCapabilityNames) kept.emplace(name);
  for (const std::string& name : container.dropped_capabilities) {
    if (name == kAllCapabilities) kept.clear();
    kept.erase(name);
  }
  kept.insert(container.capabilities.begin(), container.capabilities.end());
  return {kept.begin(), kept.end()};
}

std::vector<std::string> granted_capabilities(const ContainerSettings& container) {
  std::vector<std::string> granted = container.capabilities;
  if (container.dropped_capabilities.empty()) return granted;
  std::erase_if(granted, [](const std::string& name) {
    return std::ranges::count(kConfinedCapabilityNames, name) > 0;
  });
  return granted;
}

SysctlScope scope_of_sysctl(std::string_view name) {
  if (!is_sysctl_name(name) || lists_sysctl(kSharedNetworkSysctls, name))
    return SysctlScope::Machine;
  if (name.starts_with("net.")) return SysctlScope::Network;
  if (lists_sysctl(kIpcSysctls, name)) return SysctlScope::Ipc;
  return name == "kernel.domainname" ? SysctlScope::HostName : SysctlScope::Machine;
}

bool is_harmless_sysctl(std::string_view name) {
  return scope_of_sysctl(name) != SysctlScope::Machine && lists_sysctl(kHarmlessSysctls, name);
}

}  // namespace meseta::services
