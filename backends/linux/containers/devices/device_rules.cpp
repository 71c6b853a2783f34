#include "backends/linux/containers/devices/device_rules.hpp"

#include <fcntl.h>
#include <linux/bpf.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <map>
#include <utility>
#include <vector>

#include "backends/linux/containers/devices/device_filter.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

namespace {

using DeviceSetting = std::pair<std::string, std::string>;

constexpr std::uint32_t kAnyMinor = ~0U;
constexpr DeviceNumber kHarmlessDevices[]{{false, 1, 3},             // null
                                          {false, 1, 5},             // zero
                                          {false, 1, 7},             // full
                                          {false, 1, 8},             // random
                                          {false, 1, 9},             // urandom
                                          {false, 5, 0},             // tty
                                          {false, 5, 1},             // console
                                          {false, 5, 2},             // ptmx
                                          {false, 136, kAnyMinor}};  // pts/0, ...
constexpr std::pair<char, int> kAccesses[]{
    {'r', BPF_DEVCG_ACC_READ}, {'w', BPF_DEVCG_ACC_WRITE}, {'m', BPF_DEVCG_ACC_MKNOD}};
constexpr int kAllAccesses = BPF_DEVCG_ACC_READ | BPF_DEVCG_ACC_WRITE | BPF_DEVCG_ACC_MKNOD;

// Returns the allowed kinds of access, as BPF_DEVCG_ACC_* bits, for each device that has a rule.
std::map<DeviceNumber, int> accesses_by(const DeviceRules& rules) {
  std::map<DeviceNumber, int> all;
  for (const DeviceNumber& number : rules.guarded) all[number] = 0;
  for (const DeviceNode& node : rules.granted) {
    for (const auto& [letter, bit] : kAccesses) {
      if (node.access.find(letter) != std::string::npos) all[node.number] |= bit;
    }
  }
  for (const DeviceNumber& number : kHarmlessDevices) {
    if (rules.denies_others || all.contains(number)) all[number] = kAllAccesses;
  }
  return all;
}

std::vector<DeviceSetting> device_settings(const DeviceRules& rules) {
  std::vector<DeviceSetting> settings;
  for (const auto& [number, allowed] : accesses_by(rules)) {
    std::string open;
    std::string closed;
    for (const auto& [letter, bit] : kAccesses) ((allowed & bit) != 0 ? open : closed) += letter;
    if (!closed.empty()) settings.emplace_back("devices.deny", to_string(number) + " " + closed);
    if (!open.empty()) settings.emplace_back("devices.allow", to_string(number) + " " + open);
  }
  return settings;
}

// Returns the BPF program that enforces `rules` in cgroups version 2, which has no list of devices.
// The kernel runs the program whenever a device is opened or created, and allows the access if the
// program returns 1. Register 1 points to the program's argument, a bpf_cgroup_dev_ctx.
//
// If `decides` is false, the result is only a prefix that can deny an access. Every other access
// falls through to the program that is appended to it.
std::string device_program(const DeviceRules& rules, bool decides = true) {
  constexpr auto kLoad = BPF_LDX | BPF_MEM | BPF_W;
  constexpr auto kSet = BPF_ALU64 | BPF_MOV | BPF_K;
  // This instruction skips `off` instructions unless the register equals `imm`.
  constexpr auto kSkipUnless = BPF_JMP | BPF_JNE | BPF_K;
  constexpr auto kSkipIfAny = BPF_JMP | BPF_JSET | BPF_K;
  constexpr bpf_insn kReturn{.code = BPF_JMP | BPF_EXIT};
  // The low 16 bits of `access_type` hold the device's kind, and the higher bits hold the requested
  // access.
  constexpr int kKindBits = 16;

  std::vector<bpf_insn> program{
      // Register 2 gets the device's kind.
      {.code = kLoad, .dst_reg = BPF_REG_2, .src_reg = BPF_REG_1, .off = 0},
      // Register 3 gets the major number.
      {.code = kLoad, .dst_reg = BPF_REG_3, .src_reg = BPF_REG_1, .off = 4},
      // Register 4 gets the minor number.
      {.code = kLoad, .dst_reg = BPF_REG_4, .src_reg = BPF_REG_1, .off = 8},
      // Register 5 gets the requested access.
      {.code = kLoad, .dst_reg = BPF_REG_5, .src_reg = BPF_REG_1, .off = 0},
      {.code = BPF_ALU | BPF_AND | BPF_K, .dst_reg = BPF_REG_2, .imm = (1 << kKindBits) - 1},
      {.code = kSet, .dst_reg = BPF_REG_0, .imm = 0}};
  for (const auto& [number, allowed] : accesses_by(rules)) {
    const int kind = number.block ? BPF_DEVCG_DEV_BLOCK : BPF_DEVCG_DEV_CHAR;
    const auto first = static_cast<int>(number.major);
    const auto second = static_cast<int>(number.minor);
    const int closed = (kAllAccesses & ~allowed) << kKindBits;
    if (number.minor != kAnyMinor) {
      program.push_back({.code = kSkipUnless, .dst_reg = BPF_REG_4, .off = 5, .imm = second});
    }
    program.push_back({.code = kSkipUnless, .dst_reg = BPF_REG_3, .off = 4, .imm = first});
    program.push_back({.code = kSkipUnless, .dst_reg = BPF_REG_2, .off = 3, .imm = kind});
    program.push_back({.code = kSkipIfAny, .dst_reg = BPF_REG_5, .off = 1, .imm = closed});
    program.push_back(decides ? bpf_insn{.code = kSet, .dst_reg = BPF_REG_0, .imm = 1}
                              : bpf_insn{.code = BPF_JMP | BPF_JA, .off = 1});
    program.push_back(kReturn);
  }
  if (decides) {
    program.push_back({.code = kSet, .dst_reg = BPF_REG_0, .imm = rules.denies_others ? 0 : 1});
    program.push_back(kReturn);
  }
  return {reinterpret_cast<const char*>(program.data()), program.size() * sizeof(bpf_insn)};
}

bool is_device_setting(const DeviceSetting& setting) {
  return setting.first.starts_with("devices.");
}

}  // namespace

std::string to_string(const DeviceNumber& number) {
  return (number.block ? "b " : "c ") + std::to_string(number.major) + ":" +
         (number.minor == kAnyMinor ? "*" : std::to_string(number.minor));
}

std::optional<DeviceNumber> device_at(const std::string& path) {
  struct stat about {};
  if (stat(path.c_str(), &about) != 0) return std::nullopt;
  if (!S_ISCHR(about.st_mode) && !S_ISBLK(about.st_mode)) return std::nullopt;
  return DeviceNumber{S_ISBLK(about.st_mode), major(about.st_rdev), minor(about.st_rdev)};
}

void plan_device_rules(const DeviceRules& rules, int version, ContainerPlan::Cgroup& cgroup) {
  if (version == 2) {
    cgroup.device_filter = device_program(rules);
    return;
  }
  std::erase_if(cgroup.settings, is_device_setting);
  if (rules.denies_others) cgroup.settings.emplace_back("devices.deny", "a");
  for (DeviceSetting& each : device_settings(rules)) cgroup.settings.push_back(std::move(each));
}

void forbid_writing(const DeviceNumber& number, int version, ContainerPlan::Cgroup& cgroup) {
  const DeviceRules rules{.granted = {{.number = number, .access = "rm"}}};
  if (accesses_by(rules).at(number) == kAllAccesses) return;
  if (version == 1) {
    cgroup.settings.emplace_back("devices.deny", to_string(number) + " w");
    return;
  }
  cgroup.device_filter.insert(0, device_program(rules, cgroup.device_filter.empty()));
}

bool has_device_rules(const ContainerPlan::Cgroup& cgroup) {
  return !cgroup.device_filter.empty() ||
         std::any_of(cgroup.settings.begin(), cgroup.settings.end(), is_device_setting);
}

Result<void> change_device_rules(const DeviceRules& rules, int version, const std::string& cgroup) {
  if (version == 2) {
    if (replace_device_filter(cgroup, device_program(rules))) return {};
    return refuse(cgroup + ": device filter: " + strerror(errno));
  }
  const std::string folder = cgroup + "/";
  for (const auto& [name, value] : device_settings(rules)) {
    const Descriptor file(open((folder + name).c_str(), O_WRONLY | O_CLOEXEC));
    if (file.get() < 0 || write(file.get(), value.data(), value.size()) < 0) {
      return refuse(folder + name + ": " + strerror(errno));
    }
  }
  return {};
}

}  // namespace meseta
