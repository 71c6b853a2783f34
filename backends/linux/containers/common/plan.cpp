#include "backends/linux/containers/common/plan.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "backends/linux/io/os/percent.hpp"

namespace meseta {

namespace {

using Mount = ContainerPlan::Mount;

constexpr std::array<std::string_view, 9> kMounts{
    "host", "sandbox", "proc", "sys", "devices", "memory", "shared", "agent", "provided"};

// The keywords of the plan's lists of strings, in the order of lists_of(). Each string of a list is
// written on its own line.
constexpr std::array<std::string_view, 12> kLists{
    "layer",         "fetch",          "pull",   "pull_variable", "image_entrypoint",
    "image_command", "image_variable", "module", "image_volume",  "local_volume",
    "given_volume",  "image_health"};
template <class Plan>
auto lists_of(Plan& plan) {
  return std::array{&plan.layers,          &plan.fetch_command,    &plan.pull_command,
                    &plan.pull_variables,  &plan.image.entrypoint, &plan.image.command,
                    &plan.image.variables, &plan.modules,          &plan.image.volumes,
                    &plan.local_volumes,   &plan.chowned_volumes,  &plan.image.health};
}

// WordReader reads the words of one line of a plan, one after the other.
class WordReader {
 public:
  explicit WordReader(std::string_view line) : left_(line) {}

  std::string_view word() {
    const std::size_t end = std::min(left_.find(' '), left_.size());
    const std::string_view word = left_.substr(0, end);
    left_.remove_prefix(std::min(end + 1, left_.size()));
    return word;
  }
  std::string text() { return percent_decoded(word()); }
  std::uint64_t number() {
    const std::string_view digits = word();
    std::uint64_t number = 0;
    const char* const end = digits.data() + digits.size();
    const auto [rest, error] = std::from_chars(digits.data(), end, number);
    if (error != std::errc() || rest != end || digits.empty()) good_ = false;
    return number;
  }
  void refuse() { good_ = false; }
  [[nodiscard]] bool good() const { return good_ && left_.empty(); }

 private:
  std::string_view left_;
  bool good_ = true;
};

Mount read_mount(std::size_t kind, WordReader& words) {
  Mount mount{.kind = static_cast<Mount::Kind>(kind)};
  mount.read_only = words.word() == "ro";
  mount.size = words.number();
  mount.target = words.text();
  mount.source = words.text();
  return mount;
}

// Reads a plan line with the keyword `name` into `network`. Returns false if the keyword is not
// about the network.
bool read_network(std::string_view name, WordReader& words, ContainerPlan::Network& network) {
  if (name == "network") {
    network.folder = words.text();
  } else if (name == "network_member") {
    network.member = words.text();
  } else if (name == "private_address") {
    network.private_address = words.text();
  } else if (name == "extra_host") {
    network.extra_hosts.push_back(words.text());
  } else if (name == "resolver") {
    network.resolver.push_back(words.text());
  } else if (name == "port_mapping") {
    network.port_mapping = true;
  } else if (name == "network_resources") {
    network.cpus_milli = words.number();
    network.ports = words.text();
  } else {
    return false;
  }
  return true;
}

std::string network_text(const ContainerPlan::Network& network) {
  std::string text;
  if (!network.folder.empty()) text += "network " + percent_encoded(network.folder) + "\n";
  if (!network.member.empty()) text += "network_member " + percent_encoded(network.member) + "\n";
  if (!network.private_address.empty())
    text += "private_address " + percent_encoded(network.private_address) + "\n";
  for (const std::string& line : network.extra_hosts)
    text += "extra_host " + percent_encoded(line) + "\n";
  for (const std::string& line : network.resolver)
    text += "resolver " + percent_encoded(line) + "\n";
  if (network.port_mapping) text += "port_mapping\n";
  if (!network.ports.empty()) {
    text += "network_resources " + std::to_string(network.cpus_milli) + " " +
            percent_encoded(network.ports) + "\n";
  }
  return text;
}

PlannedVolume read_volume(WordReader& words) {
  PlannedVolume to;
  for (std::string* const text :
       {&to.role, &to.id, &to.folder, &to.inner_path, &to.target, &to.disk_root})
    *text = words.text();
  for (bool* const flag : {&to.whole_disk, &to.read_only, &to.shared}) *flag = words.number() != 0;
  to.bytes = words.number();
  to.state = static_cast<PlannedVolume::State>(words.number());
  return to;
}

std::string volume_words(const PlannedVolume& volume) {
  std::string words;
  for (const std::string& text : {volume.role, volume.id, volume.folder, volume.inner_path,
                                  volume.target, volume.disk_root}) {
    words += percent_encoded(text) + " ";
  }
  for (const bool flag : {volume.whole_disk, volume.read_only, volume.shared})
    words += flag ? "1 " : "0 ";
  return words + std::to_string(volume.bytes) + " " +
         std::to_string(static_cast<int>(volume.state));
}

// Reads a plan line with the keyword `name` into `cni`. Returns false if the keyword is not about
// CNI.
bool read_cni(std::string_view name, WordReader& words, ContainerPlan::Cni& cni) {
  if (name == "cni") {
    cni.timeout_ms = words.number();
    cni.plugins = words.text();
  } else if (name == "cni_network") {
    cni.networks.push_back({.config = words.text(), .info = words.text()});
  } else {
    return false;
  }
  return true;
}

std::string cni_text(const ContainerPlan::Cni& cni) {
  if (cni.networks.empty()) return {};
  std::string text =
      "cni " + std::to_string(cni.timeout_ms) + " " + percent_encoded(cni.plugins) + "\n";
  for (const auto& [config, info] : cni.networks) {
    text += "cni_network " + percent_encoded(config) + " " + percent_encoded(info) + "\n";
  }
  return text;
}

// Reads a plan line about the image or about how the program runs. Returns false if `name` is any
// other keyword.
bool read_image_or_program(std::string_view name, WordReader& words, ContainerPlan& plan) {
  if (name == "image_owner") {
    plan.image.owner = words.text();
  } else if (name == "image_use") {
    plan.image_use = words.text();
  } else if (name == "image_folder") {
    plan.image.folder = words.text();
  } else if (name == "image_stop_signal") {
    plan.image.stop_signal = words.text();
  } else if (name == "by_image") {
    plan.uses_image_program = true;
  } else if (name == "restarts") {
    plan.restarts = true;
  } else if (name == "replaces_command") {
    plan.replaces_command = true;
  } else if (name == "read_only_root") {
    plan.read_only_root = true;
  } else if (name == "shared_pids") {
    plan.shared_pids = words.text();
  } else {
    return false;
  }
  return true;
}

// Reads a plan line about GPUs. Returns false if `name` is any other keyword.
bool read_gpus(std::string_view name, WordReader& words, ContainerPlan& plan) {
  if (name == "gpus") {
    plan.devices = words.text();
  } else if (name == "gpu_group") {
    plan.device_groups.push_back(static_cast<std::uint32_t>(words.number()));
  } else {
    return false;
  }
  return true;
}

// Reads a plan line about a persistent volume or a sysctl. Returns false if `name` is any other
// keyword.
bool read_volume_or_sysctl(std::string_view name, WordReader& words, ContainerPlan& plan) {
  if (name == "sysctl") {
    const std::string setting = words.text();
    plan.sysctls.emplace_back(setting, words.text());
  } else if (name == "persistent") {
    plan.volumes.push_back(read_volume(words));
  } else if (name == "subpath" && !plan.volumes.empty()) {
    plan.volumes.back().subpath = words.text();
  } else {
    return false;
  }
  return true;
}

std::string volumes_and_sysctls_text(const ContainerPlan& plan) {
  std::string text;
  for (const PlannedVolume& volume : plan.volumes) {
    text += "persistent " + volume_words(volume) + "\n";
    if (!volume.subpath.empty()) text += "subpath " + percent_encoded(volume.subpath) + "\n";
  }
  for (const auto& [name, value] : plan.sysctls)
    text += "sysctl " + percent_encoded(name) + " " + percent_encoded(value) + "\n";
  return text;
}

// The OOM score is written as if it were a setting of the last cgroup, with this name. This keeps
// the plan readable for an earlier release, which rejects an unknown kind of line, but ignores the
// settings of a container that already runs.
constexpr const char* kOomScore = "oom_score_adj";

std::string cgroups_text(const ContainerPlan& plan) {
  std::string text;
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    if (!cgroup.folder.empty()) text += "cgroup " + percent_encoded(cgroup.folder) + "\n";
    for (const auto& [file, value] : cgroup.settings) {
      text += "set " + percent_encoded(file) + " " + percent_encoded(value) + "\n";
    }
    if (!cgroup.device_filter.empty()) {
      text += "device_filter " + percent_encoded(cgroup.device_filter) + "\n";
    }
  }
  if (!plan.oom_score) return text;
  return text + "set " + kOomScore + " " + std::to_string(*plan.oom_score) + "\n";
}

void read_setting(WordReader& words, ContainerPlan& plan) {
  const std::string file = words.text();
  if (file == kOomScore) {
    plan.oom_score = words.number();
  } else {
    plan.cgroups.back().settings.emplace_back(file, words.text());
  }
}

void read_line(ContainerPlan& plan, WordReader& words) {
  const std::string_view name = words.word();
  if (name == "follows" && !plan.mounts.empty()) {
    plan.mounts.back().propagates = words.number() != 0;
    return;
  }
  for (std::size_t kind = 0; kind < kMounts.size(); ++kind) {
    if (name == kMounts[kind]) return plan.mounts.push_back(read_mount(kind, words));
  }
  for (std::size_t list = 0; list < kLists.size(); ++list) {
    if (name == kLists[list]) return lists_of(plan)[list]->push_back(words.text());
  }
  if (read_image_or_program(name, words, plan) || read_gpus(name, words, plan)) return;
  if (read_volume_or_sysctl(name, words, plan)) return;
  if (name == "module_sandbox") {
    plan.module_sandbox = words.text();
  } else if (name == "shared_sandbox") {
    plan.shared_sandbox = words.text();
  } else if (name == "scratch") {
    plan.scratch = words.text();
  } else if (name == "namespaces") {
    plan.namespaces = words.number();
  } else if (name == "cgroup") {
    plan.cgroups.push_back({.folder = words.text(), .settings = {}});
  } else if (name == "set" && !plan.cgroups.empty()) {
    read_setting(words, plan);
  } else if (name == "device_filter" && !plan.cgroups.empty()) {
    plan.cgroups.back().device_filter = words.text();
  } else if (name == "program") {
    plan.program = words.text();
  } else if (name == "secrets") {
    plan.secrets = words.text();
  } else if (name == "parent") {
    plan.parent = words.text();
  } else if (name == "terminal") {
    plan.terminal = words.text();
  } else if (name == "hostname") {
    plan.hostname = words.text();
  } else if (name == "folder") {
    plan.folder = words.text();
  } else if (name == "limit") {
    const auto resource = static_cast<int>(words.number());
    const std::uint64_t soft = words.number();
    plan.limits.push_back({resource, soft, words.number()});
  } else if (name == "capabilities") {
    plan.capabilities = words.number();
  } else if (name == "bounding") {
    plan.bounding = words.number();
  } else if (name == "no_new_privileges") {
    plan.no_new_privileges = true;
  } else if (name == "seccomp") {
    plan.seccomp = words.text();
  } else if (name == "docker") {
    plan.docker.force_pull = words.word() == "pull";
    plan.docker.socket = words.text();
    plan.docker.name = words.text();
    plan.docker.image = words.text();
    plan.docker.config = words.text();
    plan.docker.record = words.text();
    plan.docker.request = words.text();
  } else if (name == "inspection") {
    plan.inspection_ms = words.number();
  } else if (name == "disk") {
    plan.disk_max = words.number();
    plan.disk_folder = words.text();
  } else if (!read_network(name, words, plan.network) && !read_cni(name, words, plan.cni)) {
    words.refuse();
  }
}

}  // namespace

std::string to_text(const ContainerPlan& plan) {
  std::string text;
  const auto line = [&text](std::string_view name, const std::string& value) {
    text.append(name).append(" ").append(value).append("\n");
  };
  const auto word = [&](std::string_view name, const std::string& value) {
    if (!value.empty()) line(name, percent_encoded(value));
  };
  for (std::size_t list = 0; list < kLists.size(); ++list) {
    for (const std::string& value : *lists_of(plan)[list]) {
      line(kLists[list], percent_encoded(value));
    }
  }
  word("image_owner", plan.image.owner);
  word("image_folder", plan.image.folder);
  word("image_stop_signal", plan.image.stop_signal);
  word("image_use", plan.image_use);
  if (plan.uses_image_program) line("by_image", "");
  if (plan.restarts) line("restarts", "");
  if (plan.replaces_command) line("replaces_command", "");
  if (plan.read_only_root) line("read_only_root", "");
  word("module_sandbox", plan.module_sandbox);
  word("shared_sandbox", plan.shared_sandbox);
  word("shared_pids", plan.shared_pids);
  word("scratch", plan.scratch);
  line("namespaces", std::to_string(plan.namespaces));
  text += cgroups_text(plan);
  for (const Mount& mount : plan.mounts) {
    line(kMounts[static_cast<std::size_t>(mount.kind)],
         std::string(mount.read_only ? "ro " : "rw ") + std::to_string(mount.size) + " " +
             percent_encoded(mount.target) + " " + percent_encoded(mount.source));
    if (mount.propagates) line("follows", "1");
  }
  text += volumes_and_sysctls_text(plan);
  word("program", plan.program);
  word("secrets", plan.secrets);
  word("parent", plan.parent);
  word("hostname", plan.hostname);
  word("terminal", plan.terminal);
  word("folder", plan.folder);
  for (const ContainerPlan::Limit& limit : plan.limits) {
    line("limit", std::to_string(limit.resource) + " " + std::to_string(limit.soft) + " " +
                      std::to_string(limit.hard));
  }
  if (plan.capabilities) line("capabilities", std::to_string(*plan.capabilities));
  if (plan.bounding) line("bounding", std::to_string(*plan.bounding));
  if (plan.no_new_privileges) line("no_new_privileges", "");
  word("seccomp", plan.seccomp);
  word("gpus", plan.devices);
  for (const std::uint32_t group : plan.device_groups) line("gpu_group", std::to_string(group));
  if (const ContainerPlan::Docker& docker = plan.docker; !docker.socket.empty()) {
    std::string words = docker.force_pull ? "pull" : "use";
    for (const std::string* const part : {&docker.socket, &docker.name, &docker.image,
                                          &docker.config, &docker.record, &docker.request}) {
      words.append(" ").append(percent_encoded(*part));
    }
    line("docker", words);
  }
  if (plan.inspection_ms > 0) line("inspection", std::to_string(plan.inspection_ms));
  if (!plan.disk_folder.empty()) {
    line("disk", std::to_string(plan.disk_max) + " " + percent_encoded(plan.disk_folder));
  }
  return text + network_text(plan.network) + cni_text(plan.cni);
}

std::optional<ContainerPlan> parse_container_plan(std::string_view text) {
  ContainerPlan plan;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    // A last line without a newline means that the text is incomplete.
    if (end == std::string_view::npos) return std::nullopt;
    WordReader words(text.substr(0, end));
    read_line(plan, words);
    if (!words.good()) return std::nullopt;
    text.remove_prefix(end + 1);
  }
  return plan;
}

}  // namespace meseta
