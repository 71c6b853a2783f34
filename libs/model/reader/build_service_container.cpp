#include "model/reader/build_service_container.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <set>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/reader/build_service_names.hpp"
#include "model/reader/build_service_parts.hpp"
#include "model/reader/resource_texts.hpp"
#include "services/abilities/container_rights.hpp"
#include "services/abilities/needs.hpp"

namespace meseta {

namespace {

using services::ContainerSettings;

constexpr std::string_view kRlimitNames =
    " AS CORE CPU DATA FSIZE LOCKS MEMLOCK MSGQUEUE NICE NOFILE NPROC RSS RTPRIO RTTIME SIGPENDING "
    "STACK ";
constexpr std::string_view kCapabilityNames =
    " AUDIT_CONTROL AUDIT_READ AUDIT_WRITE BLOCK_SUSPEND BPF CHECKPOINT_RESTORE CHOWN DAC_OVERRIDE "
    "DAC_READ_SEARCH FOWNER FSETID IPC_LOCK IPC_OWNER KILL LEASE LINUX_IMMUTABLE MAC_ADMIN "
    "MAC_OVERRIDE MKNOD NET_ADMIN NET_BIND_SERVICE NET_BROADCAST NET_RAW PERFMON SETFCAP SETGID "
    "SETPCAP SETUID SYSLOG SYS_ADMIN SYS_BOOT SYS_CHROOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE "
    "SYS_RAWIO SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG WAKE_ALARM ";

// Returns `name` in upper case and without a `CAP_` prefix if it is in the space-separated list
// `names`. Otherwise returns an empty string.
std::string known_name(std::string name, std::string_view names) {
  for (char& c : name) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  if (name.starts_with("CAP_")) name.erase(0, 4);
  const bool is_known =
      name.find(' ') == std::string::npos && names.find(" " + name + " ") != std::string_view::npos;
  return is_known ? name : "";
}

// Returns the standard name, without `SIG`, of the Linux signal that is given by its name or
// number. Returns an empty string for an unknown signal.
std::string stop_signal_name(std::string name) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"HUP",  "INT",  "QUIT", "ILL",    "TRAP",   "ABRT",  "BUS",  "FPE",  "KILL", "USR1", "SEGV",
       "USR2", "PIPE", "ALRM", "TERM",   "STKFLT", "CHLD",  "CONT", "STOP", "TSTP", "TTIN", "TTOU",
       "URG",  "XCPU", "XFSZ", "VTALRM", "PROF",   "WINCH", "IO",   "PWR",  "SYS"});
  constexpr std::size_t kRealTimeMin = 34;
  constexpr std::size_t kRealTimeMax = 64;
  for (char& c : name) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  if (name.starts_with("SIG")) name.erase(0, 3);
  for (std::size_t number = 1; number <= kNames.size(); ++number) {
    const std::string_view usual = kNames.at(number - 1);
    if (name == usual || name == std::to_string(number)) return std::string(usual);
  }
  for (std::size_t number = kRealTimeMin; number <= kRealTimeMax; ++number) {
    // Docker names a real-time signal by its distance from RTMIN or RTMAX, whichever is nearer.
    const bool is_low = number - kRealTimeMin <= kRealTimeMax - number;
    const std::size_t distance = is_low ? number - kRealTimeMin : kRealTimeMax - number;
    std::string usual = is_low ? "RTMIN" : "RTMAX";
    if (distance != 0) usual += (is_low ? "+" : "-") + std::to_string(distance);
    if (name == usual || name == std::to_string(number)) return usual;
  }
  return {};
}

bool is_control_character(unsigned char c) { return std::iscntrl(c) != 0; }

// Returns true if the task is certain to have its own network namespace. A task on the bridge
// network counts only if its containerizer is explicitly Docker.
bool has_own_network(const services::TaskSpec& task) {
  const bool is_bridged = task.network == "bridge" || (task.network.empty() && !task.ports.empty());
  return task.private_network || services::names_network(task) ||
         (is_bridged && task.containerizer == services::TaskSpec::Containerizer::Docker);
}

// Splits `text` at its first colon. The second part is empty if there is no colon.
std::pair<std::string, std::string> split_at_colon(const std::string& text) {
  const std::size_t colon = text.find(':');
  return {text.substr(0, colon), colon == std::string::npos ? "" : text.substr(colon + 1)};
}

class ContainerSettingsBuilder {
 public:
  ContainerSettingsBuilder(const scenario::ServiceOrJob& from, const Building& building,
                           services::TaskSpec& task)
      : from_(from), building_(building), task_(task), to_(task.container) {
    targets_.insert(container_path(task.data.path));
    for (const services::Volume& one : task.volumes) targets_.insert(container_path(one.inner));
  }

  void build() {
    add_mounts("mounts", from_.mounts());
    add_mounts("secret_files", from_.secret_files());
    add_data_folders();
    add_tmpfs();
    add_devices();
    add_rlimits();
    add_capabilities();
    set_program();
    set_memory();
    set_cpu_limit();
    set_hostname();
    set_stop_signal();
    add_sysctls();
    add_subpaths();
    set_gpus();
    to_.read_only = from_.read_only();
    to_.no_new_privileges = from_.no_new_privileges();
    to_.processes_max = from_.pids_limit();
    to_.init = from_.init();
  }

 private:
  void refuse_item(const char* key, int index, const std::string& text, const char* expected) {
    building_.findings.refuse(
        building_.places.of_item(from_, key, index),
        "an item of " + std::string(key) + " is " + quote_input(text) + "; expected " + expected);
  }

  // Returns the normalized mount target `text`, and records that it is in use. If the path is
  // invalid or already in use, reports an error and returns an empty string.
  std::string claim_target(const char* key, int index, const std::string& text) {
    std::string path = container_path(text);
    if (!path.empty() && targets_.insert(path).second) return path;
    refuse_item(key, index, text,
                "an absolute path that does not contain '..' and is not already a mount point");
    return {};
  }

  void add_mounts(const char* key, const google::protobuf::RepeatedPtrField<std::string>& items) {
    for (int i = 0; i < items.size(); ++i) {
      auto [source, target] = split_at_colon(items[i]);
      if (target.ends_with(":ro")) target.resize(target.size() - 3);
      while (source.size() > 1 && source.ends_with('/')) source.pop_back();
      if (source.empty() || target.empty()) return refuse_item(key, i, items[i], "SOURCE:PATH");
      to_.mounts.push_back({source, claim_target(key, i, target), &items == &from_.secret_files()});
    }
  }

  void add_data_folders() {
    constexpr std::size_t kNameBytesMax = 100;
    const auto is_plain = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
    };
    const scenario::Data& data = from_.data();
    for (int i = 0; i < data.folders_size(); ++i) {
      auto [name, text] = split_at_colon(data.folders(i));
      const bool read_only = text.ends_with(":ro");
      if (read_only) text.resize(text.size() - 3);
      const std::string path = container_path(text);
      if (name.empty() || name.starts_with('.') || name.size() > kNameBytesMax ||
          !std::ranges::all_of(name, is_plain) || path.empty() || !targets_.insert(path).second) {
        return building_.findings.refuse(
            building_.places.of_item(data, "folders", i),
            "the folder is " + quote_input(data.folders(i)) +
                "; expected NAME:PATH, where NAME consists of letters, digits, '-', '.' and '_', "
                "and PATH is an absolute path that is not already a mount point");
      }
      to_.data_folders.push_back({name, path, read_only});
    }
    to_.data_owner = data.of();
  }

  void add_tmpfs() {
    for (int i = 0; i < from_.tmpfs_size(); ++i) {
      const auto [path, size] = split_at_colon(from_.tmpfs(i));
      const std::int64_t megabytes = size.empty() ? 0 : parse_megabytes(size).value_or(-1);
      if (megabytes < (size.empty() ? 0 : 1) || megabytes > INT32_MAX)
        return refuse_item("tmpfs", i, from_.tmpfs(i), "PATH or PATH:SIZE, as in /run:64MB");
      to_.tmpfs.push_back({claim_target("tmpfs", i, path), static_cast<std::uint32_t>(megabytes)});
    }
  }

  void add_devices() {
    for (int i = 0; i < from_.devices_size(); ++i) {
      std::string text = from_.devices(i);
      const bool read_only = text.ends_with(":ro");
      if (read_only) text.resize(text.size() - 3);
      const auto [host, inner] = split_at_colon(text);
      if (!container_path(host).starts_with("/dev/"))
        return refuse_item("devices", i, from_.devices(i), "a path in /dev");
      to_.devices.push_back({container_path(host),
                             claim_target("devices", i, inner.empty() ? host : inner), read_only});
    }
  }

  void add_rlimits() {
    const auto amount = [](const std::string& text) {
      return text == "unlimited" || text == "-1" ? std::optional(UINT64_MAX) : read_number(text);
    };
    for (const scenario::Variable& one : from_.rlimits()) {
      const std::string name = known_name(one.name(), kRlimitNames);
      const auto [first, second] = split_at_colon(one.value());
      const auto soft = amount(first);
      const auto hard = second.empty() ? soft : amount(second);
      if (name.empty()) {
        building_.refuse(one, {},
                         "unknown limit " + quote_input(one.name()) +
                             "; expected a limit from setrlimit(2), such as nofile");
      } else if (!soft || !hard || *soft > *hard) {
        building_.refuse(one, {},
                         one.name() + " is " + quote_input(one.value()) +
                             "; expected a number, unlimited, or SOFT:HARD with SOFT at most HARD");
      } else {
        to_.rlimits.push_back({name, *soft, *hard});
      }
    }
    std::ranges::sort(to_.rlimits, {}, &ContainerSettings::Rlimit::name);
  }

  void add_capabilities() {
    std::set<std::string> names;
    for (int i = 0; i < from_.capabilities_size(); ++i) {
      if (!names.insert(known_name(from_.capabilities(i), kCapabilityNames)).first->empty())
        continue;
      refuse_item("capabilities", i, from_.capabilities(i), "a name such as NET_ADMIN");
    }
    to_.capabilities.assign(names.begin(), names.end());
    names.clear();
    for (int i = 0; i < from_.dropped_capabilities_size(); ++i) {
      const std::string& text = from_.dropped_capabilities(i);
      if (!names.insert(known_name(text, " ALL" + std::string(kCapabilityNames))).first->empty())
        continue;
      refuse_item("dropped_capabilities", i, text, "ALL, or a name such as NET_RAW");
    }
    const std::string all(services::kAllCapabilities);
    if (names.contains(all)) names = {all};
    to_.dropped_capabilities.assign(names.begin(), names.end());
  }

  [[nodiscard]] Quantity requested(KnownName name) const {
    return parse_resources(task_.resources).value_or(Resources()).scalars().get(name);
  }

  void set_cpu_limit() {
    to_.millicpus_max = static_cast<std::uint32_t>(from_.cpu_limit());
    if (from_.cpu_limit() == 0 || from_.cpu_limit() >= requested(KnownName::Cpus).milli) return;
    building_.refuse(from_, "cpu_limit",
                     "cpu_limit is less than cpus in resources, which is " +
                         to_string(requested(KnownName::Cpus)) + "; expected at least that amount");
  }

  void set_gpus() {
    to_.all_gpus = from_.all_gpus();
    if (!to_.all_gpus || requested(KnownName::Gpus) > Quantity{}) return;
    building_.refuse(from_, "all_gpus",
                     "all_gpus is given without gpus in resources; expected the minimum number of "
                     "GPUs that an instance needs, as in resources: gpus:1");
  }

  void set_hostname() {
    constexpr std::size_t kBytesMax = 64;  // Linux limits host names to this length.
    const auto is_plain = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
    };
    to_.hostname = from_.hostname();
    if (to_.hostname.size() <= kBytesMax && std::ranges::all_of(to_.hostname, is_plain)) return;
    building_.refuse(from_, "hostname",
                     "hostname is " + quote_input(to_.hostname) +
                         "; expected at most 64 letters, digits, '-', '.' or '_'");
  }

  void set_stop_signal() {
    if (from_.stop_signal().empty()) return;
    to_.stop_signal = stop_signal_name(from_.stop_signal());
    if (!to_.stop_signal.empty()) return;
    building_.refuse(from_, "stop_signal",
                     "stop_signal is " + quote_input(from_.stop_signal()) +
                         "; expected a signal such as QUIT, SIGQUIT or 3");
  }

  void add_sysctls() {
    using services::SysctlScope;
    constexpr std::size_t kValueBytesMax = 1'024;
    for (const scenario::Variable& one : from_.sysctls()) {
      const SysctlScope scope = services::scope_of_sysctl(one.name());
      const std::string name = "the sysctl " + quote_input(one.name());
      const std::string& value = one.value();
      if (scope == SysctlScope::Machine) {
        building_.refuse(one, {},
                         name +
                             " applies to the whole machine; expected a namespaced sysctl, such as "
                             "net.core.somaxconn, kernel.shmmax or fs.mqueue.msg_max");
      } else if (scope == SysctlScope::Network && !has_own_network(task_)) {
        building_.refuse(one, {},
                         name +
                             " would change the agent's network settings; expected a service in "
                             "the private network, or with a named network");
      } else if (value.empty() || value.size() > kValueBytesMax ||
                 std::ranges::any_of(value,
                                     [](char c) { return c != '\t' && is_control_character(c); })) {
        building_.refuse(
            one, {},
            name + " is " + quote_input(value) + "; expected one line of at most 1024 bytes");
      } else {
        to_.sysctls.push_back({one.name(), value});
      }
    }
    std::ranges::sort(to_.sysctls, {}, &ContainerSettings::Pair::name);
  }

  void add_subpaths() {
    constexpr std::size_t kBytesMax = 1'024;
    std::set<std::string> paths;
    for (const scenario::Variable& one : from_.subpaths()) {
      const std::string path = container_path(one.name());
      const std::string& text = one.value();
      // container_path() returns an empty string both for `/` and for an invalid path. Appending a
      // dummy name distinguishes a subpath that means the whole folder, such as `.`, from an
      // invalid subpath.
      const std::string part = container_path("/" + text + "/part");
      if (std::ranges::count(to_.data_folders, path, &services::Volume::inner) == 0 ||
          !paths.insert(path).second) {
        building_.refuse(one, {},
                         "subpaths names " + quote_input(one.name()) +
                             "; expected a path from data.folders, each at most once");
      } else if (part.empty() || text.starts_with('/') || text.size() > kBytesMax ||
                 std::ranges::any_of(text, is_control_character)) {
        building_.refuse(one, {},
                         "the subpath is " + quote_input(text) +
                             "; expected a relative path without '..' or colons, as in site/www");
      } else if (const std::size_t end = part.rfind('/'); end != 0) {
        to_.subpaths.push_back({path, part.substr(1, end - 1)});
      }
    }
    std::ranges::sort(to_.subpaths, {}, &ContainerSettings::Pair::name);
  }

  void set_program() {
    to_.entrypoint = {from_.entrypoint().begin(), from_.entrypoint().end()};
    if (!to_.entrypoint.empty() && (to_.entrypoint.front().empty() || !task_.command.empty())) {
      building_.refuse(from_, "entrypoint",
                       "expected a program as the first word of entrypoint, and command as a list");
    }
    to_.folder = from_.working_dir() == "/" ? "/" : container_path(from_.working_dir());
    if (to_.folder.empty() && !from_.working_dir().empty()) {
      building_.refuse(from_, "working_dir",
                       "working_dir is " + quote_input(from_.working_dir()) +
                           "; expected an absolute path without '..'");
    }
    to_.user = from_.image_user();
    if (!to_.user.empty() && !task_.user.empty())
      building_.refuse(from_, "image_user",
                       "both image_user and user are given; expected only one of them");
  }

  void set_memory() {
    to_.shared_megabytes = from_.shm_size();
    to_.megabytes_max =
        building_.places.given(from_, "memory_limit: none") ? UINT32_MAX : from_.memory_limit();
    if (to_.megabytes_max == 0 ||
        std::int64_t{to_.megabytes_max} * 1'000 >= requested(KnownName::Mem).milli) {
      return;
    }
    building_.refuse(from_, "memory_limit",
                     "memory_limit is less than mem in resources; expected at least that amount");
  }

  const scenario::ServiceOrJob& from_;
  const Building& building_;
  const services::TaskSpec& task_;
  ContainerSettings& to_;
  std::set<std::string> targets_;
};

}  // namespace

std::string container_path(const std::string& text) {
  const std::filesystem::path path = text;
  if (!text.starts_with('/') || text.find(':') != std::string::npos ||
      std::count(path.begin(), path.end(), "..") > 0) {
    return {};
  }
  std::string tidy = path.lexically_normal();
  if (tidy.ends_with('/')) tidy.pop_back();
  return tidy;
}

void build_service_container(const scenario::ServiceOrJob& from, bool has_namespace,
                             const Building& building, services::TaskSpec& task) {
  ContainerSettingsBuilder(from, building, task).build();
  build_service_names(from, has_namespace, building, task);
  if (task.container.empty() || (has_namespace && !task.image.empty())) return;
  for (const std::string key : {"mounts",
                                "secret_files",
                                "entrypoint",
                                "working_dir",
                                "image_user",
                                "memory_limit",
                                "shm_size",
                                "tmpfs",
                                "rlimits",
                                "read_only",
                                "capabilities",
                                "devices",
                                "dropped_capabilities",
                                "no_new_privileges",
                                "pids_limit",
                                "cpu_limit",
                                "hostname",
                                "sysctls",
                                "init",
                                "stop_signal",
                                "all_gpus",
                                "data"}) {
    if (!building.places.given(from, key) && !building.places.given(from, key + ": none")) continue;
    return building.refuse(from, key,
                           (key == "data" ? "data.folders" : key) +
                               (has_namespace ? " is given without image; expected both"
                                              : " needs a namespace, as in namespace: shop"));
  }
}

}  // namespace meseta
