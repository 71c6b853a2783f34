#include "backends/linux/containers/isolators/seccomp.hpp"

#include <seccomp.h>
#include <sys/capability.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <charconv>
#include <memory>
#include <vector>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

namespace {

using Filter = std::unique_ptr<void, decltype(&seccomp_release)>;

// The capabilities that Docker gives a container by default. Docker's profiles assume these unless
// a container specifies its own.
constexpr cap_value_t kDefaultCapabilities[]{
    CAP_AUDIT_WRITE, CAP_CHOWN,   CAP_DAC_OVERRIDE,     CAP_FOWNER,    CAP_FSETID,
    CAP_KILL,        CAP_MKNOD,   CAP_NET_BIND_SERVICE, CAP_NET_RAW,   CAP_SETFCAP,
    CAP_SETGID,      CAP_SETPCAP, CAP_SETUID,           CAP_SYS_CHROOT};

// The most bytes of a compiled filter that are read. The kernel accepts no larger program.
constexpr std::uint32_t kProgramMax = 1U << 18U;

#if defined(__x86_64__)
constexpr std::string_view kArchitecture = "amd64";
#elif defined(__aarch64__)
constexpr std::string_view kArchitecture = "arm64";
#else
constexpr std::string_view kArchitecture = "";
#endif

std::uint64_t number_of_key(const JsonValue& object, const char* key, std::uint64_t otherwise) {
  const JsonValue* const value = object.find(key);
  std::uint64_t number = otherwise;
  if (value != nullptr) {
    std::from_chars(value->text.data(), value->text.data() + value->text.size(), number);
  }
  return number;
}

// Parses the action, such as `SCMP_ACT_ERRNO`, in the field `key` of `rule`. The field `code` holds
// the error code for `SCMP_ACT_ERRNO`. Returns nothing for a missing or unknown action.
std::optional<std::uint32_t> action_of(const JsonValue& rule, const char* key, const char* code) {
  const JsonValue* const action = rule.find(key);
  if (action == nullptr) return std::nullopt;
  const std::string& name = action->text;
  if (name == "SCMP_ACT_ALLOW") return SCMP_ACT_ALLOW;
  if (name == "SCMP_ACT_LOG") return SCMP_ACT_LOG;
  if (name == "SCMP_ACT_KILL" || name == "SCMP_ACT_KILL_THREAD") return SCMP_ACT_KILL_THREAD;
  if (name == "SCMP_ACT_KILL_PROCESS") return SCMP_ACT_KILL_PROCESS;
  if (name == "SCMP_ACT_TRAP") return SCMP_ACT_TRAP;
  if (name == "SCMP_ACT_ERRNO") return SCMP_ACT_ERRNO(number_of_key(rule, code, EPERM));
  return std::nullopt;
}

std::optional<scmp_arg_cmp> comparison_of(const JsonValue& argument) {
  constexpr std::pair<std::string_view, scmp_compare> kOperators[]{
      {"SCMP_CMP_NE", SCMP_CMP_NE},
      {"SCMP_CMP_LT", SCMP_CMP_LT},
      {"SCMP_CMP_LE", SCMP_CMP_LE},
      {"SCMP_CMP_EQ", SCMP_CMP_EQ},
      {"SCMP_CMP_GE", SCMP_CMP_GE},
      {"SCMP_CMP_GT", SCMP_CMP_GT},
      {"SCMP_CMP_MASKED_EQ", SCMP_CMP_MASKED_EQ}};
  const JsonValue* const op = argument.find("op");
  for (const auto& [name, compare] : kOperators) {
    if (op == nullptr || op->text != name) continue;
    return scmp_arg_cmp{.arg = static_cast<unsigned>(number_of_key(argument, "index", 0)),
                        .op = compare,
                        .datum_a = number_of_key(argument, "value", 0),
                        .datum_b = number_of_key(argument, "valueTwo", 0)};
  }
  return std::nullopt;
}

bool has_item(const JsonValue& list, std::string_view text) {
  return std::any_of(list.items.begin(), list.items.end(),
                     [&](const JsonValue& item) { return item.text == text; });
}

// Returns true if `set` has the capability `name`. The name is checked first, because libcap also
// accepts numbers, lower case and trailing text, which are not valid in a profile.
bool has_capability(std::uint64_t set, const std::string& name) {
  cap_value_t capability = 0;
  return name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == std::string::npos &&
         cap_from_name(name.c_str(), &capability) == 0 && (set >> capability & 1U) != 0;
}

// Returns true if `condition`, which has the form `{"caps": [...], "arches": [...]}`, holds: the
// task has all of `caps`, and this machine's architecture is one of `arches`.
bool condition_holds(const JsonValue& condition, std::uint64_t capabilities) {
  if (const JsonValue* const arches = condition.find("arches")) {
    if (!arches->items.empty() && !has_item(*arches, kArchitecture)) return false;
  }
  const JsonValue* const names = condition.find("caps");
  return names == nullptr || std::all_of(names->items.begin(), names->items.end(), [&](auto& name) {
           return has_capability(capabilities, name.text);
         });
}

bool rule_applies(const JsonValue& rule, std::uint64_t capabilities) {
  const JsonValue* const included = rule.find("includes");
  const JsonValue* const excluded = rule.find("excludes");
  if (included != nullptr && !condition_holds(*included, capabilities)) return false;
  const bool none = excluded == nullptr || excluded->keys.empty();
  return none || !condition_holds(*excluded, capabilities);
}

std::uint64_t default_capabilities() {
  std::uint64_t all = 0;
  for (const cap_value_t capability : kDefaultCapabilities) all |= std::uint64_t{1} << capability;
  return all;
}

// Returns libseccomp's token for an architecture name such as `SCMP_ARCH_X86_64`, or 0 if the name
// is unknown.
std::uint32_t architecture_of(const std::string& name) {
  constexpr std::string_view kPrefix = "SCMP_ARCH_";
  if (!name.starts_with(kPrefix)) return 0;
  std::string known = name.substr(kPrefix.size());
  std::transform(known.begin(), known.end(), known.begin(),
                 [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return seccomp_arch_resolve_name(known.c_str());
}

// Adds the profile's architectures to `filter`. Call it before adding rules, because a rule applies
// only to the architectures that the filter already has. Programs of any other architecture are
// killed.
void add_architectures(const Filter& filter, const JsonValue& profile) {
  const auto add = [&](const JsonValue* names) {
    if (names == nullptr) return;
    for (const JsonValue& name : names->items) {
      const std::uint32_t architecture = architecture_of(name.text);
      if (architecture != 0) seccomp_arch_add(filter.get(), architecture);
    }
  };
  add(profile.find("architectures"));
  const JsonValue* const map = profile.find("archMap");
  if (map == nullptr) return;
  for (const JsonValue& entry : map->items) {
    const JsonValue* const name = entry.find("architecture");
    const bool is_native = name != nullptr && architecture_of(name->text) == seccomp_arch_native();
    if (is_native) add(entry.find("subArchitectures"));
  }
}

Result<void> add_rule(const Filter& filter, const JsonValue& rule, std::uint32_t otherwise) {
  const auto action = action_of(rule, "action", "errnoRet");
  const JsonValue* const names = rule.find("names");
  const std::string place = "column " + std::to_string(rule.column) + ": ";
  if (!action || names == nullptr)
    return refuse(place + "expected a rule with 'names' and a valid 'action'");
  if (*action == otherwise) return {};
  std::vector<scmp_arg_cmp> all;
  if (const JsonValue* const arguments = rule.find("args")) {
    for (const JsonValue& argument : arguments->items) {
      const auto comparison = comparison_of(argument);
      if (!comparison)
        return refuse(place +
                      "expected each entry of 'args' to be a valid comparison, with an 'op' such "
                      "as SCMP_CMP_EQ");
      all.push_back(*comparison);
    }
  }
  for (const JsonValue& name : names->items) {
    const int call = seccomp_syscall_resolve_name(name.text.c_str());
    if (call == __NR_SCMP_ERROR) continue;
    const int added = seccomp_rule_add_array(filter.get(), *action, call,
                                             static_cast<unsigned>(all.size()), all.data());
    if (added != 0) return refuse(place + "cannot create a rule for " + name.text);
  }
  return {};
}

Result<std::string> program_of(const Filter& filter) {
  const int file = memfd_create("seccomp", MFD_CLOEXEC);
  std::string program;
  if (file >= 0 && seccomp_export_bpf(filter.get(), file) == 0) {
    program.resize(kProgramMax);
    const ssize_t size = pread(file, program.data(), program.size(), 0);
    program.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  }
  close(file);
  if (program.empty()) return refuse("the filter is too large, or cannot be exported");
  return program;
}

}  // namespace

Result<std::string> compile_seccomp_profile(std::string_view json,
                                            std::optional<std::uint64_t> capabilities) {
  const auto profile = parse_json(json);
  TRY(profile);
  const auto otherwise = action_of(*profile, "defaultAction", "defaultErrnoRet");
  if (!otherwise) return refuse("expected a defaultAction such as SCMP_ACT_ERRNO");
  const Filter filter(seccomp_init(*otherwise), seccomp_release);
  if (!filter) return refuse("cannot create a filter with this defaultAction");
  // Compile the rules as a binary tree instead of a list. This speeds up each launch, because the
  // kernel evaluates a new filter once for every existing system call.
  seccomp_attr_set(filter.get(), SCMP_FLTATR_CTL_OPTIMIZE, 2);
  add_architectures(filter, *profile);
  if (const JsonValue* const rules = profile->find("syscalls")) {
    for (const JsonValue& rule : rules->items) {
      if (!rule_applies(rule, capabilities.value_or(default_capabilities()))) continue;
      TRY(add_rule(filter, rule, *otherwise));
    }
  }
  return program_of(filter);
}

Result<std::optional<Seccomp::Profile>> Seccomp::profile_of(
    const ContainerConfig& container) const {
  if (container.spec.seccomp_unconfined) {
    if (container.spec.seccomp.empty()) return std::nullopt;
    return refuse("expected either profile_name or unconfined, not both");
  }
  const std::string& name = container.spec.seccomp.empty() ? profile_ : container.spec.seccomp;
  if (name.empty()) return std::nullopt;
  if (folder_.empty() || name.find('/') != std::string::npos || name.starts_with('.')) {
    return refuse("profile '" + name + "': expected the name of a file in --seccomp-config-dir");
  }
  const auto json = read_file(folder_ + "/" + name);
  if (!json) return refuse("cannot read profile " + folder_ + "/" + name);
  return Profile{name, *json};
}

Result<void> Seccomp::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  const auto found = profile_of(container);
  TRY(found);
  const std::optional<Profile>& profile = *found;
  if (!profile) return {};
  auto program = compile_seccomp_profile(profile->json, plan.capabilities);
  if (!program) return refuse(profile->name + ": " + program.error().message);
  plan.seccomp = *std::move(program);
  return {};
}

}  // namespace meseta
