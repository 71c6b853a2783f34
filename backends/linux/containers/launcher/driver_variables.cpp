#include "backends/linux/containers/launcher/driver_variables.hpp"

#include <algorithm>

namespace meseta {

namespace {

bool has_variable(const std::vector<std::string>& variables, const std::string& name) {
  const std::string start = name + "=";
  return std::ranges::any_of(variables,
                             [&](const std::string& one) { return one.starts_with(start); });
}

bool command_sets(const api::Command& command, const std::string& name) {
  return command.secrets.contains(name) || has_variable(command.environment, name);
}

bool has_agent_address(const api::Container& container) {
  if (container.type != api::Container::Type::Docker) return container.networks.empty();
  std::string network = container.docker.network;
  for (const auto& [name, value] : container.docker.parameters) {
    if (name == "net" || name == "network") network = value;
  }
  return network == "host";
}

}  // namespace

void add_operator_variables(ContainerLaunch& launch) {
  const ContainerConfig& container = launch.container;
  if (container.spec.type == api::Container::Type::Docker && !container.is_executor) return;
  for (const std::string& variable : launch.sandboxes.variables) {
    const std::string name = variable.substr(0, variable.find('='));
    const bool is_taken = name != "PATH" && has_variable(launch.variables, name);
    if (!is_taken && !command_sets(launch.command, name)) launch.variables.push_back(variable);
  }
}

void DriverVariables::add_to(ContainerLaunch& launch) const {
  const auto add = [&](const std::string& name, const std::string& value) {
    if (!command_sets(launch.command, name) && !has_variable(launch.variables, name))
      launch.variables.push_back(name + "=" + value);
  };
  const api::Container& wants = launch.container.spec;
  // A container with an image cannot see the host's library, and the image may have its own.
  if (!java_library.empty() && wants.image.empty() &&
      !command_sets(launch.command, "MESOS_NATIVE_LIBRARY")) {
    add("MESOS_NATIVE_JAVA_LIBRARY", java_library);
  }
  if (agent_ip.empty() || !launch.container.is_executor) return;
  add("LIBPROCESS_PORT", "0");
  // With 0.0.0.0, a driver advertises the address to which the container's host name resolves.
  add("LIBPROCESS_IP", has_agent_address(wants) ? agent_ip : "0.0.0.0");
}

}  // namespace meseta
