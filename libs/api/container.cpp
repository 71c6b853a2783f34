#include "api/container.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <utility>

#include "api/container_labels.hpp"
#include "api/group_container.hpp"
#include "api/json/json.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

// The Mesos enum value for CAP_CHOWN, which is capability 0 in Linux. Subtracting it from a Mesos
// value gives the Linux number.
constexpr int kFirstCapability = mesos::v1::CapabilityInfo::CHOWN;
constexpr std::int64_t kThousandths = 1'000;

char to_lower(char letter) {
  return 'A' <= letter && letter <= 'Z' ? static_cast<char>(letter | 0x20) : letter;
}

std::uint64_t bits_of(const mesos::v1::CapabilityInfo& from) {
  std::uint64_t bits = 0;
  for (const int capability : from.capabilities()) {
    if (capability >= kFirstCapability) bits |= std::uint64_t{1} << (capability - kFirstCapability);
  }
  return bits;
}

Container::Volume::Propagation propagation_of(const mesos::v1::MountPropagation& from) {
  using enum Container::Volume::Propagation;
  if (from.mode() == mesos::v1::MountPropagation::BIDIRECTIONAL) return Both;
  return from.mode() == mesos::v1::MountPropagation::HOST_TO_CONTAINER ? FromHost : None;
}

Container::Volume volume_of(const mesos::v1::Volume& from) {
  using Source = mesos::v1::Volume::Source;
  Container::Volume volume{.target = from.container_path(),
                           .read_only = from.mode() == mesos::v1::Volume::RO};
  if (!from.has_source()) {
    volume.path = from.host_path();
    if (from.has_image()) {
      const mesos::v1::Image& image = from.image();
      volume.from = Container::Volume::From::Image;
      volume.path = image.has_docker() ? image.docker().name() : image.appc().name();
    } else if (!from.has_host_path()) {
      volume.from = Container::Volume::From::Other;
    } else if (!volume.path.starts_with('/')) {
      volume.from = Container::Volume::From::Sandbox;
    }
  } else if (from.source().type() == Source::HOST_PATH) {
    volume.path = from.source().host_path().path();
    volume.propagation = propagation_of(from.source().host_path().mount_propagation());
  } else if (from.source().type() == Source::DOCKER_VOLUME) {
    volume.from = Container::Volume::From::Docker;
    volume.path = from.source().docker_volume().name();
    volume.driver = from.source().docker_volume().driver();
    for (const auto& option : from.source().docker_volume().driver_options().parameter()) {
      volume.driver_options.emplace_back(option.key(), option.value());
    }
  } else if (from.source().type() == Source::SANDBOX_PATH) {
    const Source::SandboxPath& source = from.source().sandbox_path();
    volume.from = source.type() == Source::SandboxPath::PARENT ? Container::Volume::From::Parent
                                                               : Container::Volume::From::Sandbox;
    volume.path = source.path();
  } else if (from.source().type() == Source::SECRET) {
    volume.from = Container::Volume::From::Secret;
    volume.secret = secret_from(from.source().secret());
  } else {
    volume.from = Container::Volume::From::Other;
  }
  return volume;
}

Container::Limit limit_of(const mesos::v1::RLimitInfo::RLimit& from) {
  constexpr std::size_t kPrefix = sizeof "RLMT_" - 1;
  Container::Limit limit{.name = mesos::v1::RLimitInfo::RLimit::Type_Name(from.type())};
  if (limit.name.starts_with("RLMT_")) limit.name.erase(0, kPrefix);
  if (from.has_soft()) limit.soft = from.soft();
  if (from.has_hard()) limit.hard = from.hard();
  return limit;
}

void read_linux(const mesos::v1::LinuxInfo& from, Container& to) {
  if (from.has_capability_info()) to.capabilities = bits_of(from.capability_info());
  if (from.has_effective_capabilities()) to.capabilities = bits_of(from.effective_capabilities());
  if (from.has_bounding_capabilities()) to.bounding = bits_of(from.bounding_capabilities());
  to.share_pid_namespace = from.share_pid_namespace();
  to.share_ipc_namespace = from.ipc_mode() == mesos::v1::LinuxInfo::SHARE_PARENT;
  to.own_pid_namespace = from.has_share_pid_namespace() && !from.share_pid_namespace();
  to.own_ipc_namespace = from.ipc_mode() == mesos::v1::LinuxInfo::PRIVATE;
  to.shared_memory = std::uint64_t{from.shm_size()} << 20U;  // shm_size is in megabytes.
  to.seccomp = from.seccomp().profile_name();
  to.seccomp_unconfined = from.seccomp().unconfined();
}

std::optional<std::int64_t> limit_on(const mesos::v1::TaskInfo& task, const char* resource) {
  const auto limit = task.limits().find(resource);
  if (limit == task.limits().end()) return std::nullopt;
  constexpr auto kMax = std::numeric_limits<std::int64_t>::max();
  const double milli = limit->second.value() * kThousandths;
  if (!(milli < static_cast<double>(kMax))) return kMax;
  return std::llround(std::max(milli, 0.0));
}

template <class PortMapping>
Container::Docker::Port mapped_port(const PortMapping& from) {
  std::string protocol = from.has_protocol() ? from.protocol() : "tcp";
  std::transform(protocol.begin(), protocol.end(), protocol.begin(), to_lower);
  return {from.host_port(), from.container_port(), std::move(protocol)};
}

void read_networks(const mesos::v1::ContainerInfo& from, Container& to) {
  for (const auto& info : from.network_infos()) {
    if (info.name().empty()) {
      for (const auto& port : info.port_mappings()) {
        to.maps_ports |= port.host_port() != port.container_port();
      }
      continue;
    }
    Container::Network network{.name = info.name(), .info = to_standard_json(info)};
    for (const auto& port : info.port_mappings()) network.ports.push_back(mapped_port(port));
    to.networks.push_back(std::move(network));
  }
}

// Reads the Docker settings. Ports and the network name are also taken from NetworkInfo, where
// later Mesos versions put them.
void read_docker(const mesos::v1::ContainerInfo& from, Container& to) {
  using Docker = mesos::v1::ContainerInfo::DockerInfo;
  const Docker& docker = from.docker();
  Container::Docker& settings = to.docker;
  if (to.type == Container::Type::Docker || to.image.empty()) {
    to.image = docker.image();
    to.appc = false;
    settings.force_pull = docker.force_pull_image();
  } else if (!docker.image().empty() && docker.image() != to.image) {
    to.problem = "container.docker.image: differs from container.mesos.image; set only one of them";
  }
  settings.privileged = docker.privileged();
  settings.network = Docker::Network_Name(docker.network());
  std::transform(settings.network.begin(), settings.network.end(), settings.network.begin(),
                 to_lower);
  if (docker.network() == Docker::USER) {
    settings.network = from.network_infos_size() == 1 ? from.network_infos(0).name() : "";
  }
  for (const auto& port : docker.port_mappings()) settings.ports.push_back(mapped_port(port));
  for (const auto& network : from.network_infos()) {
    for (const auto& port : network.port_mappings()) settings.ports.push_back(mapped_port(port));
  }
  for (const auto& parameter : docker.parameters()) {
    settings.parameters.emplace_back(parameter.key(), parameter.value());
  }
}

// Applies the deprecated field `volume_driver`. If that field is set, a relative `host_path` is the
// name of a Docker volume.
void read_volume_driver(const mesos::v1::ContainerInfo& from, Container& to) {
  const std::string& driver = from.docker().volume_driver();
  if (driver.empty()) return;
  using From = Container::Volume::From;
  for (int i = 0; i < from.volumes_size(); ++i) {
    Container::Volume& volume = to.volumes[static_cast<std::size_t>(i)];
    if (volume.from == From::Sandbox && !from.volumes(i).has_source()) volume.from = From::Docker;
    if (volume.driver.empty()) volume.driver = driver;
  }
}

Container container_in(const mesos::v1::ContainerInfo& from) {
  Container container{.type = from.type() == mesos::v1::ContainerInfo::DOCKER
                                  ? Container::Type::Docker
                                  : Container::Type::Mesos,
                      .hostname = from.hostname()};
  if (from.has_tty_info()) container.terminal = window_of(from.tty_info());
  if (from.mesos().has_image()) {
    const mesos::v1::Image& image = from.mesos().image();
    container.image = image.has_docker() ? image.docker().name() : image.appc().name();
    container.appc = !image.has_docker();
    container.docker.force_pull = !image.cached();
    container.docker.login = secret_from(image.docker().config());
  }
  if (container.type == Container::Type::Docker || from.has_docker()) read_docker(from, container);
  for (const auto& volume : from.volumes()) container.volumes.push_back(volume_of(volume));
  read_volume_driver(from, container);
  for (const auto& limit : from.rlimit_info().rlimits()) {
    container.limits.push_back(limit_of(limit));
  }
  read_networks(from, container);
  read_linux(from.linux_info(), container);
  return container;
}

bool is_confined(const mesos::v1::Labels& labels) {
  return std::ranges::any_of(labels.labels(), [](const mesos::v1::Label& label) {
    return label.key() == kConfinedLabel && label.value() == "true";
  });
}

void read_container_label(const std::string& key, const std::string& value, Container& to) {
  if (key == kIgnoreImageUserLabel) to.ignores_image_user = value == "true";
  if (key == kPrivateAddressLabel) to.private_address = value;
  if (key == kExtraHostLabel) to.extra_hosts.push_back(value);
  if (key == kResolverLabel) to.resolver.push_back(value);
  if (key == kMountLabel) to.mounts.push_back(value);
  if (key == kWorkingFolderLabel) to.working_folder = value;
  if (key == kImageUserLabel) to.image_user = value;
  if (key == kReadOnlyLabel) to.read_only = value == "true";
  if (key == kCapabilityLabel) to.added_capabilities.push_back(value);
  if (key == kOnlyRestrictsLabel) to.only_restricts = value == "true";
  if (key == kNoNewPrivilegesLabel) to.no_new_privileges = value == "true";
  if (key == kStopSignalLabel) to.stop_signal = value;
  if (key == kReadOnlyDeviceLabel) to.read_only_devices.push_back(value);
  if (key == kPidsLimitLabel) {
    const char* const end = value.data() + value.size();
    const auto [rest, error] = std::from_chars(value.data(), end, to.processes_max);
    if (error != std::errc() || rest != end) to.problem = key + ": expected a number";
  }
  if (key == kSysctlLabel) {
    const std::size_t equals = value.find('=');
    if (equals == std::string::npos) to.problem = key + ": expected NAME=VALUE";
    to.sysctls.emplace_back(value.substr(0, equals), value.substr(equals + 1));
  }
  if (key != kTmpfsLabel) return;
  const std::size_t colon = value.find(':');
  to.tmpfs.emplace_back(value.substr(0, colon),
                        std::strtoull(value.c_str() + (colon + 1), nullptr, 10) << 20U);
}

// Returns `payload` with kConfinedLabel added. The label is appended as a second serialized
// message, because protobuf merges concatenated messages.
template <class Info>
Text with_confined_label(const Text& payload) {
  static const std::string kSuffix = [] {
    Info info;
    mesos::v1::Label& label = *info.mutable_labels()->add_labels();
    label.set_key(kConfinedLabel);
    label.set_value("true");
    return info.SerializePartialAsString();
  }();
  return Text(payload.str() + kSuffix);
}

// Returns `payload` without kNoNewPrivilegesUri, the URI that makes older agents refuse the task. A
// confined task does not need that URI, because agents of every release prevent it from gaining
// privileges.
Text without_privileges_uri(const Text& payload) {
  mesos::v1::TaskInfo info;
  if (payload.view().find(kNoNewPrivilegesUri) == std::string_view::npos ||
      !info.ParsePartialFromString(payload.str()) || !info.has_command())
    return payload;
  auto& uris = *info.mutable_command()->mutable_uris();
  const auto is_it = [](const auto& uri) { return uri.value() == kNoNewPrivilegesUri; };
  uris.erase(std::remove_if(uris.begin(), uris.end(), is_it), uris.end());
  return Text(info.SerializePartialAsString());
}

}  // namespace

void confine(TaskInfo& task) {
  task.payload = with_confined_label<mesos::v1::TaskInfo>(without_privileges_uri(task.payload));
}

void confine(ExecutorInfo& executor) {
  executor.payload = with_confined_label<mesos::v1::ExecutorInfo>(executor.payload);
}

Result<Container> parse_container(std::string_view json) {
  mesos::v1::ContainerInfo info;
  TRY(from_partial_json(json, info));
  if (!info.has_type()) return refuse("type: expected MESOS or DOCKER");
  return container_in(info);
}

Result<std::uint64_t> parse_capabilities(std::string_view json) {
  mesos::v1::CapabilityInfo info;
  TRY(from_partial_json(json, info));
  // The JSON parser silently drops unknown names, so we detect them by counting. Each string in the
  // JSON must be either the key or a capability that was parsed.
  const auto texts = std::count(json.begin(), json.end(), '"') / 2;
  const bool known = texts == info.capabilities_size() + 1 &&
                     json.find(R"("capabilities")") != std::string_view::npos;
  if (known) return bits_of(info);
  return refuse(
      R"(expected known capability names without the CAP_ prefix, as in {"capabilities": ["NET_RAW"]})");
}

WindowSize window_of(const mesos::v1::TTYInfo& terminal) {
  return {.rows = static_cast<std::uint16_t>(terminal.window_size().rows()),
          .columns = static_cast<std::uint16_t>(terminal.window_size().columns())};
}

Container container_of(const TaskInfo& task, const Container& defaults) {
  if (!task.command) {
    mesos::v1::ExecutorInfo info;
    if (!info.ParsePartialFromString(task.payload.str())) return defaults;
    Container container = info.has_container() ? container_in(info.container()) : defaults;
    container.confined = is_confined(info.labels());
    return container;
  }
  mesos::v1::TaskInfo info;
  if (!info.ParsePartialFromString(task.payload.str())) return defaults;
  Container container = info.has_container() ? container_in(info.container()) : defaults;
  mesos::v1::ExecutorInfo executor;
  if (task.executor && executor.ParsePartialFromString(task.executor->payload.str())) {
    if (executor.has_container()) {
      inherit(container_in(executor.container()), info.has_container(), container);
    }
  }
  for (const mesos::v1::Label& label : info.labels().labels())
    read_container_label(label.key(), label.value(), container);
  if (container.only_restricts) container.kept_capabilities = std::exchange(container.bounding, {});
  container.confined = is_confined(info.labels());
  container.cpus_max = limit_on(info, "cpus");
  container.mem_max = limit_on(info, "mem");
  return container;
}

}  // namespace meseta::api
