#include "api/service_task.hpp"

#include <cctype>
#include <charconv>
#include <map>

#include "api/container.hpp"
#include "api/container_labels.hpp"
#include "api/image_check.hpp"
#include "api/plain_secrets.hpp"
#include "api/refill.hpp"
#include "api/service_container.hpp"
#include "api/service_names.hpp"
#include "mesos/v1/mesos.pb.h"
#include "services/network/ip_range.hpp"
#include "services/network/port_check.hpp"
#include "services/offer_share.hpp"

namespace meseta::api {

namespace {

constexpr const char* kDockerHost = "host.docker.internal";
// The name that stands for the private network. No real network can have this name.
constexpr const char* kPrivateNetwork = "(private)";
constexpr const char* kDataInImage = "/mnt/data";
// The largest template that is passed to the shell in an environment variable. The kernel limits
// the size of environment variables.
constexpr std::size_t kCopiedBytesMax = 32'768;

std::string network_for(const services::TaskSpec& task, const services::Instance& instance) {
  if (task.private_network) return kPrivateNetwork;
  if (task.network.empty()) return instance.docker && !task.ports.empty() ? "bridge" : "host";
  return task.network == "bridge" && !instance.docker ? "host" : task.network;
}

// Writes an environment variable. The text of a secret goes into the plain `value` field, because
// agents of 0.1.0 read only that field.
void write_variable(const services::NamedText& from, mesos::v1::Environment::Variable& to) {
  to.set_name(from.name);
  if (from.secret || from.reference) to.set_type(mesos::v1::Environment::Variable::SECRET);
  if (!from.reference) return to.set_value(from.text);
  to.mutable_secret()->set_type(mesos::v1::Secret::REFERENCE);
  to.mutable_secret()->mutable_reference()->set_name(from.text);
}

// Returns the program and arguments of a health check. The list is empty if the check is not a
// command, or is a shell command.
std::vector<std::string> check_arguments(const services::Health& health) {
  if (!health.follows_image()) return health.arguments;
  std::vector<std::string> words{kImageCheckProgram};
  for (const Duration span : {health.interval, health.timeout, health.grace, health.grace_interval})
    words.push_back(std::to_string(span.ns));
  words.push_back(std::to_string(health.failures_max));
  return words;
}

// Writes the parts of the TaskInfo for one instance. It knows the instance's network, and thus the
// ports as the instance's program sees them.
class ServiceTaskWriter {
 public:
  ServiceTaskWriter(const services::TaskSpec& task, const services::Instance& instance)
      : task_(task), instance_(instance), network_(network_for(task, instance)) {}

  void write_command(const std::string& service, bool job, mesos::v1::CommandInfo& to) const {
    std::map<std::string, std::string> variables = standard_variables(service, job);
    mesos::v1::Environment& environment = *to.mutable_environment();
    for (const services::NamedText& own : task_.environment) {
      variables.erase(own.name);
      write_variable(own, *environment.add_variables());
    }
    const int without_files = environment.variables_size();
    std::string preamble = add_files(variables, environment);
    if (environment.variables_size() > without_files) to.add_uris()->set_value(kFileVariableUri);
    if (variables.contains("DATA_DIR") && !data_path().starts_with('/')) {
      preamble += "DATA_DIR=\"$MESOS_SANDBOX/$DATA_DIR\"\n";
    }
    for (const auto& [name, value] : variables)
      write_variable({name, value}, *environment.add_variables());
    task_.command.empty() ? write_arguments(to) : to.set_value(preamble + task_.command);
    if (!task_.user.empty()) to.set_user(task_.user);
    if (instance_.image_user) to.set_user("root");
    for (const std::string& uri : task_.uris) to.add_uris()->set_value(uri);
  }

  [[nodiscard]] bool needs_container() const {
    return !task_.image.empty() || !task_.volumes.empty() || network_ != "host" ||
           data_path().starts_with('/');
  }

  void write_container(const std::string& service, mesos::v1::ContainerInfo& to) const {
    if (task_.private_network) to.set_hostname(hostname(service));
    instance_.docker ? write_docker(to) : write_mesos(to);
    std::vector<services::Volume> volumes = task_.volumes;
    if (data_path().starts_with('/')) volumes.push_back({task_.data.folder(), data_path()});
    for (const services::Volume& volume : volumes) {
      auto& mount = *to.add_volumes();
      mount.set_host_path(volume.host);
      mount.set_container_path(volume.inner);
      mount.set_mode(volume.read_only ? mesos::v1::Volume::RO : mesos::v1::Volume::RW);
    }
  }

  // Writes the health check without its timing, which FrameworkCodec adds.
  void write_health(mesos::v1::HealthCheck& to) const {
    const services::Health& health = task_.health;
    to.set_type(static_cast<mesos::v1::HealthCheck::Type>(health.kind));
    if (const std::vector<std::string> words = check_arguments(health); !words.empty()) {
      mesos::v1::CommandInfo& command = *to.mutable_command();
      command.set_shell(false);
      command.set_value(words.front());
      return command.mutable_arguments()->Assign(words.begin(), words.end());
    }
    if (health.kind == CheckKind::Command) return to.mutable_command()->set_value(health.target);
    const std::uint32_t port = listen_port(instance_.ports[health.port]);
    if (health.kind == CheckKind::Tcp) return to.mutable_tcp()->set_port(port);
    to.mutable_http()->set_port(port);
    to.mutable_http()->set_path(health.target);
  }

  void write_discovery(const std::string& service, mesos::v1::DiscoveryInfo& to) const {
    to.set_visibility(mesos::v1::DiscoveryInfo::CLUSTER);
    to.set_name(service);
    to.set_version(std::to_string(instance_.version));
    for (const services::Port& port : instance_.ports) {
      auto& known = *to.mutable_ports()->add_ports();
      known.set_number(port.host);
      known.set_protocol(port.udp ? "udp" : "tcp");
      if (!port.name.empty()) known.set_name(port.name);
    }
  }

 private:
  // Returns the instance's hostname. If the service has data, the name ends with the instance's
  // index, and other instances reach this instance by that name.
  [[nodiscard]] std::string hostname(const std::string& service) const {
    constexpr std::size_t kHostnameBytesMax = 63;
    const std::string suffix =
        "-" + std::to_string(task_.data.empty() ? services::launch_number_of(instance_.task)
                                                : instance_.index);
    return service.substr(0, kHostnameBytesMax - suffix.size()) + suffix;
  }

  [[nodiscard]] std::string image_name() const {
    return instance_.digest.empty() ? task_.image : task_.image + "@" + instance_.digest;
  }

  [[nodiscard]] std::uint32_t listen_port(const services::Port& port) const {
    return network_ == "host" || port.inner == 0 ? port.host : port.inner;
  }

  // Returns the path at which the program finds its data, or an empty string if there is no single
  // such path. With an image, a relative path is replaced by kDataInImage, because an image has its
  // own working folder and only the agent knows where the sandbox is.
  [[nodiscard]] std::string data_path() const {
    if (!task_.container.data_folders.empty()) return "";
    const bool in_sandbox = !task_.data.empty() && !task_.data.path.starts_with('/');
    return in_sandbox && !task_.image.empty() ? kDataInImage : task_.data.path;
  }

  [[nodiscard]] std::map<std::string, std::string> standard_variables(const std::string& service,
                                                                      bool job) const {
    std::map<std::string, std::string> variables{
        {"SERVICE_NAME", service},
        {"SERVICE_VERSION", std::to_string(instance_.version)},
        {"SERVICE_HOST", instance_.hostname}};
    for (std::size_t i = 0; i < instance_.ports.size(); ++i) {
      variables["PORT" + std::to_string(i)] = std::to_string(listen_port(instance_.ports[i]));
    }
    if (!instance_.ports.empty()) variables["PORT"] = variables["PORT0"];
    if (job || !task_.data.empty()) variables["INDEX"] = std::to_string(instance_.index);
    if (!data_path().empty()) variables["DATA_DIR"] = data_path();
    for (const services::Peer& peer : instance_.peers) {
      const std::string name = services::as_variable(peer.service);
      variables[name + "_HOST"] = address_for(task_, instance_, peer.at.address);
      for (const services::Port& port : peer.at.ports) {
        variables.emplace(name + "_PORT", std::to_string(port.host));
        if (!port.name.empty())
          variables[name + "_PORT_" + services::as_variable(port.name)] = std::to_string(port.host);
      }
    }
    return variables;
  }

  // Writes a command that runs without a shell. With an image, `value` stays unset, so that the
  // arguments are passed to the image's entrypoint.
  void write_arguments(mesos::v1::CommandInfo& to) const {
    to.set_shell(false);
    if (task_.image.empty() && !task_.arguments.empty()) to.set_value(task_.arguments.front());
    for (const std::string& argument : task_.arguments) to.add_arguments(argument);
  }

  // Adds the task's files and templates. The API has no field for file contents, so each file
  // travels in an environment variable. Returns shell commands that write the files, which works on
  // any agent. If the task has no shell command or a template is too large, the agent writes that
  // file instead.
  [[nodiscard]] std::string add_files(std::map<std::string, std::string>& variables,
                                      mesos::v1::Environment& environment) const {
    std::string lines;
    for (std::size_t i = 0; i < task_.files.size() + task_.templates.size(); ++i) {
      const bool is_template = i >= task_.files.size();
      const services::NamedText& file =
          is_template ? task_.templates[i - task_.files.size()].file : task_.files[i];
      if (task_.command.empty() || (is_template && file.text.size() > kCopiedBytesMax)) {
        auto& variable = *environment.add_variables();
        variable.set_name(std::string(kFileVariable) + file.name);
        variable.set_type(mesos::v1::Environment::Variable::SECRET);
        variable.mutable_secret()->set_type(mesos::v1::Secret::VALUE);
        variable.mutable_secret()->mutable_value()->set_data(file.text);
        continue;
      }
      const std::string text = "SERVICE_FILE_" + std::to_string(i);
      const std::string name = text + "_NAME";
      variables[text] = file.text;
      variables[name] = file.name;
      const std::string path = "\"$MESOS_SANDBOX/$" + name + "\"";
      lines += "printf %s \"$" + text + "\" > " + path + " && chmod +x " + path + " || exit\n" +
               "unset " + text + " " + name + "\n";
    }
    return lines;
  }

  template <class Mappings>
  void map_ports(Mappings& to) const {
    for (const services::Port& port : instance_.ports) {
      auto& mapping = *to.Add();
      mapping.set_host_port(port.host);
      mapping.set_container_port(listen_port(port));
      mapping.set_protocol(port.udp ? "udp" : "tcp");
    }
  }

  void write_docker(mesos::v1::ContainerInfo& to) const {
    using Docker = mesos::v1::ContainerInfo::DockerInfo;
    to.set_type(mesos::v1::ContainerInfo::DOCKER);
    Docker& docker = *to.mutable_docker();
    docker.set_image(image_name());
    if (instance_.pulls) docker.set_force_pull_image(true);
    if (task_.user == "root" && !instance_.image_user) {
      mesos::v1::Parameter& user = *docker.add_parameters();
      user.set_key("user");
      user.set_value("0:0");
    }
    if (task_.health.image_check == services::Health::ImageCheck::Disabled) {
      mesos::v1::Parameter& check = *docker.add_parameters();
      check.set_key("no-healthcheck");
      check.set_value("true");
    }
    if (network_ == "host") return docker.set_network(Docker::HOST);
    if (task_.private_network) return docker.set_network(Docker::NONE);
    docker.set_network(network_ == "bridge" ? Docker::BRIDGE : Docker::USER);
    if (network_ != "bridge") to.add_network_infos()->set_name(network_);
    map_ports(*docker.mutable_port_mappings());
    if (task_.uses.empty() && task_.templates.empty()) return;
    mesos::v1::Parameter& host = *docker.add_parameters();
    host.set_key("add-host");
    host.set_value(std::string(kDockerHost) + ":host-gateway");
  }

  void write_mesos(mesos::v1::ContainerInfo& to) const {
    to.set_type(mesos::v1::ContainerInfo::MESOS);
    if (!task_.image.empty()) {
      mesos::v1::Image& image = *to.mutable_mesos()->mutable_image();
      image.set_type(mesos::v1::Image::DOCKER);
      image.mutable_docker()->set_name(image_name());
      if (instance_.pulls) image.set_cached(false);
    }
    if (network_ == "host" || task_.private_network) return;
    mesos::v1::NetworkInfo& network = *to.add_network_infos();
    network.set_name(network_);
    map_ports(*network.mutable_port_mappings());
  }

  const services::TaskSpec& task_;
  const services::Instance& instance_;
  std::string network_;
};

}  // namespace

std::string address_for(const services::TaskSpec& task, const services::Instance& instance,
                        const std::string& address) {
  if (task.private_network) return address;
  const bool is_loopback = address.starts_with("127.") || address == "localhost";
  return is_loopback && instance.docker && network_for(task, instance) != "host" ? kDockerHost
                                                                                 : address;
}

Text service_payload(const std::string& service, const services::TaskSpec& task,
                     const services::Instance& instance, bool job) {
  const ServiceTaskWriter writer(task, instance);
  mesos::v1::TaskInfo info;
  info.set_name(service);
  writer.write_command(service, job, *info.mutable_command());
  if (writer.needs_container()) writer.write_container(service, *info.mutable_container());
  if (!task.container.empty()) write_container_settings(task.container, info);
  write_name_settings(task, instance, info);
  if (task.health.kind != CheckKind::None) writer.write_health(*info.mutable_health_check());
  if (instance.port_closed) {
    info.mutable_check()->set_type(mesos::v1::CheckInfo::TCP);
    info.mutable_check()->mutable_tcp()->set_port(services::mapped_port(instance).host);
  }
  writer.write_discovery(service, *info.mutable_discovery());
  const auto set_label = [&](const char* key, const std::string& value = "true") {
    mesos::v1::Label& label = *info.mutable_labels()->add_labels();
    label.set_key(key);
    label.set_value(value);
  };
  const auto add_folder = [&](const std::string& volume, const services::Volume& folder) {
    set_label(kDataFolderLabel,
              volume + "/" + folder.host + ":" + folder.inner + (folder.read_only ? ":ro" : ":rw"));
  };
  for (const services::Volume& folder : task.container.data_folders)
    add_folder(instance.folders_volume, folder);
  for (std::size_t i = 0; i < instance.other_volumes.size(); ++i)
    add_folder(instance.other_volumes[i], task.container.other_data.at(i).folder);
  if (instance.docker &&
      (!task.volumes.empty() || !task.data.empty() || !task.container.data_folders.empty()))
    set_label(kPersistentMountsLabel);
  if (instance.private_address != 0) set_label(kPrivateAddressLabel, instance.address);
  if (task.user == "root" && !instance.image_user && !task.image.empty() && !instance.docker)
    set_label(kIgnoreImageUserLabel);
  if (!task.image.empty() &&
      (!task.templates.empty() || (!task.files.empty() && task.command.empty())))
    set_label(kReadableSandboxLabel);
  if (!task.image.empty() && !instance.docker && !task.arguments.empty())
    set_label(kReplacesCommandLabel);
  mark_sensitive_parts(task.sensitive, info);
  return Text(info.SerializePartialAsString());
}

services::ChangeFacts::RunningTask running_task(const TaskInfo& task) {
  mesos::v1::TaskInfo info;
  static_cast<void>(info.ParsePartialFromArray(task.payload.view().data(),
                                               static_cast<int>(task.payload.size())));
  services::ChangeFacts::RunningTask running{
      .name = task.name.str(),
      .docker = info.container().type() == mesos::v1::ContainerInfo::DOCKER && info.has_container(),
      .checked = info.has_health_check()};
  const std::string& version = info.discovery().version();
  std::from_chars(version.data(), version.data() + version.size(), running.version);
  for (const mesos::v1::Port& port : info.discovery().ports().ports()) {
    running.ports.push_back(
        {.host = port.number(), .name = port.name(), .udp = port.protocol() == "udp"});
  }
  for (const auto& variable : info.command().environment().variables()) {
    const bool is_plain = variable.type() != mesos::v1::Environment::Variable::SECRET;
    if (is_plain && (variable.name().ends_with("_HOST") || variable.name().ends_with("_PORT")))
      running.variables[variable.name()] =
          variable.value() == kDockerHost ? "127.0.0.1" : variable.value();
  }
  for (const mesos::v1::Label& label : info.labels().labels()) {
    if (label.key() == kPrivateAddressLabel)
      running.private_address = services::parse_ip(label.value());
  }
  const auto note_volume = [&](const Resource& one) {
    if (one.persistent_volume()) running.volume_mark = services::volume_mark(one);
  };
  task.resources->for_each(note_volume);
  if (task.executor) task.executor->resources.for_each(note_volume);
  return running;
}

}  // namespace meseta::api
