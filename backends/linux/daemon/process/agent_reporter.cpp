#include "backends/linux/daemon/process/agent_reporter.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/daemon/log/daemon_conditions.hpp"
#include "backends/linux/daemon/process/local_agents.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/programs.hpp"
#include "backends/linux/services/common/ability_json.hpp"
#include "backends/linux/services/common/status_json.hpp"

namespace meseta {

namespace {

using services::Ability;

constexpr Duration kAgentReportPause = seconds(2);

services::Abilities fixed_abilities(const DaemonOptions& options, const HostLauncher& launcher) {
  services::Abilities all = launcher.abilities();
  all.user = own_user();
  const bool is_root = geteuid() == 0;
  const std::string as_root = "run an agent as root";
  all.note(Ability::OtherUsers, is_root,
           {"its agent runs as " + all.user + ", not as root",
            as_root + ", or set `user: " + all.user + "`"});
  all.note(Ability::Secrets, options.sandboxes.secret_resolver != nullptr,
           {"its agent has neither --secrets-dir nor a secrets module",
            "start an agent with --secrets-dir"});
  all.has.insert(Ability::RegistryLogins);
  const std::string problem = options.containers.private_network->report().problem;
  all.note(Ability::PrivateNetwork, problem.empty(), {problem, is_root ? "" : as_root});
  all.has.insert(Ability::NetworkParts);
  return all;
}

}  // namespace

AgentReporter::AgentReporter(const DaemonServices& services, const DaemonOptions& options,
                             LocalAgents& agents)
    : services_(services),
      agents_(agents),
      docker_socket_(options.docker.socket),
      fixed_abilities_(fixed_abilities(options, agents.launcher())) {
  report();
}

void AgentReporter::report() {
  services_.reactor.after(kAgentReportPause, [this] { report(); });
  services::Abilities abilities = fixed_abilities_;
  abilities.note(Ability::Conntrack, !system_program("conntrack").empty(),
                 {"conntrack is not installed", "install the conntrack package on that machine"});
  abilities.note(Ability::WorkingDisk, agents_.status().degraded.empty(),
                 {"its disk is full, or it cannot write its checkpoint"});
  // Check the Docker socket without connecting to it. If systemd holds the socket, a connection
  // would start a Docker engine that an operator has stopped.
  if (abilities.has.contains(Ability::Docker)) {
    const bool has_socket = access(docker_socket_.c_str(), R_OK | W_OK) == 0;
    abilities.note(
        Ability::DockerEngine, has_socket,
        {docker_socket_ + ": " + (has_socket ? "" : std::strerror(errno)),
         "start Docker on that machine, and give the agent access to the Docker socket"});
  }
  AgentReport next;
  JsonWriter json(next.abilities);
  json.open_object(JsonWriter::Shape::Flat);
  write_abilities(abilities, json);
  json.close();
  if (const auto conditions = daemon_conditions(); !conditions.empty()) {
    JsonWriter list(next.conditions);
    write_conditions(conditions, list);
  }
  for (const NodeId node : agents_.nodes()) services_.router.set_report(node, next);
}

}  // namespace meseta
