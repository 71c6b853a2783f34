#include "api/service_task.hpp"

#include <map>

#include "api/container.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

namespace {

// Knows the ports as the program of one instance sees them.
class ServiceTaskWriter {
 public:
  ServiceTaskWriter(const services::TaskSpec& task, const services::Instance& instance)
      : task_(task), instance_(instance), network_(task.network) {
    if (network_.empty()) network_ = instance.docker && !task.ports.empty() ? "bridge" : "host";
    if (network_ == "bridge" && !instance.docker) network_ = "host";
  }

  void write_command(const std::string& service, mesos::v1::CommandInfo& to) const {
    std::map<std::string, std::string> variables{
        {"SERVICE_NAME", service},
        {"SERVICE_VERSION", std::to_string(instance_.version)},
        {"SERVICE_HOST", instance_.hostname}};
    for (std::size_t i = 0; i < instance_.ports.size(); ++i) {
      variables["PORT" + std::to_string(i)] = std::to_string(listens_on(instance_.ports[i]));
    }
    if (!instance_.ports.empty()) variables["PORT"] = variables["PORT0"];
    for (const services::NamedText& own : task_.environment) variables[own.name] = own.text;
    const std::string line = copy_files(variables) + task_.command;
    line.empty() ? to.set_shell(false) : to.set_value(line);
    if (!task_.user.empty()) to.set_user(task_.user);
    if (instance_.image_user) to.set_user("root");
    for (const auto& [name, value] : variables) {
      auto& variable = *to.mutable_environment()->add_variables();
      variable.set_name(name);
      variable.set_value(value);
    }
    for (const std::string& uri : task_.uris) to.add_uris()->set_value(uri);
  }

  [[nodiscard]] bool needs_container() const {
    return !task_.image.empty() || !task_.volumes.empty() || network_ != "host";
  }

  void write_container(mesos::v1::ContainerInfo& to) const {
    instance_.docker ? write_docker(to) : write_mesos(to);
    for (const services::Volume& volume : task_.volumes) {
      auto& mount = *to.add_volumes();
      mount.set_host_path(volume.host);
      mount.set_container_path(volume.inner);
      mount.set_mode(volume.read_only ? mesos::v1::Volume::RO : mesos::v1::Volume::RW);
    }
  }

  // FrameworkCodec adds the times.
  void write_health(mesos::v1::HealthCheck& to) const {
    const services::Health& health = task_.health;
    to.set_type(static_cast<mesos::v1::HealthCheck::Type>(health.kind));
    if (health.kind == CheckKind::Command) return to.mutable_command()->set_value(health.target);
    const std::uint32_t port = listens_on(instance_.ports[health.port]);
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
  [[nodiscard]] std::string image_name() const {
    return instance_.digest.empty() ? task_.image : task_.image + "@" + instance_.digest;
  }

  [[nodiscard]] std::uint32_t listens_on(const services::Port& port) const {
    return network_ == "host" || port.inner == 0 ? port.host : port.inner;
  }

  // The API has no field for the content of a file, so it travels in a variable.
  [[nodiscard]] std::string copy_files(std::map<std::string, std::string>& variables) const {
    std::string lines;
    for (std::size_t i = 0; i < task_.files.size(); ++i) {
      const std::string text = "SERVICE_FILE_" + std::to_string(i);
      const std::string name = text + "_NAME";
      variables[text] = task_.files[i].text;
      variables[name] = task_.files[i].name;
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
      mapping.set_container_port(listens_on(port));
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
    if (network_ == "host") return docker.set_network(Docker::HOST);
    docker.set_network(network_ == "bridge" ? Docker::BRIDGE : Docker::USER);
    if (network_ != "bridge") to.add_network_infos()->set_name(network_);
    map_ports(*docker.mutable_port_mappings());
  }

  void write_mesos(mesos::v1::ContainerInfo& to) const {
    to.set_type(mesos::v1::ContainerInfo::MESOS);
    if (!task_.image.empty()) {
      mesos::v1::Image& image = *to.mutable_mesos()->mutable_image();
      image.set_type(mesos::v1::Image::DOCKER);
      image.mutable_docker()->set_name(image_name());
      if (instance_.pulls) image.set_cached(false);
    }
    if (network_ == "host") return;
    mesos::v1::NetworkInfo& network = *to.add_network_infos();
    network.set_name(network_);
    map_ports(*network.mutable_port_mappings());
  }

  const services::TaskSpec& task_;
  const services::Instance& instance_;
  std::string network_;
};

}  // namespace

Text service_payload(const std::string& service, const services::TaskSpec& task,
                     const services::Instance& instance) {
  const ServiceTaskWriter writer(task, instance);
  mesos::v1::TaskInfo info;
  info.set_name(service);
  writer.write_command(service, *info.mutable_command());
  if (writer.needs_container()) writer.write_container(*info.mutable_container());
  if (task.health.kind != CheckKind::None) writer.write_health(*info.mutable_health_check());
  writer.write_discovery(service, *info.mutable_discovery());
  if (task.user == "root" && !instance.image_user && !task.image.empty() && !instance.docker) {
    mesos::v1::Label& label = *info.mutable_labels()->add_labels();
    label.set_key(kIgnoreImageUserLabel);
    label.set_value("true");
  }
  return Text(info.SerializePartialAsString());
}

}  // namespace meseta::api
