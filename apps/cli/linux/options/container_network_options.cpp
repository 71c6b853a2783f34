// This file defines the flags of the isolators `network/cni` and `network/ports`. They have the
// same names as in Mesos.
#include "cli/flags/json_flag.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

std::string& cni_configs(Daemon::Options& o) { return o.containers.cni.config_folder; }
std::string& cni_plugins(Daemon::Options& o) { return o.containers.cni.plugin_folders; }
Duration& cni_timeout(Daemon::Options& o) { return o.containers.cni.plugin_timeout; }
Duration& ports_interval(Daemon::Options& o) { return o.containers.port_watch.interval; }
bool& ports_enforced(Daemon::Options& o) { return o.containers.port_watch.enforced; }
bool& agent_ports_only(Daemon::Options& o) { return o.containers.port_watch.agent_ports_only; }

Result<void> read_isolated_ports(const std::string& value, Daemon::Options& to) {
  const auto ports = parse_ranges(value);
  if (!ports || ports->empty() || ports->list().back().end > UINT16_MAX) {
    return invalid_value("--container-ports-isolated-range", value,
                         "ports from 0 to 65535, as in '[1-32000]'");
  }
  to.containers.port_watch.isolated = ports->list();
  return {};
}

Result<void> read_default_dns(const std::string& value, Daemon::Options& to) {
  const auto json = json_of_flag("default-container-dns", value);
  TRY(json);
  TRY(store(*json, DefaultDns::parse(json->text), to.containers.cni.dns));
  to.docker.dns = to.containers.cni.dns;
  return {};
}

std::string show_isolated_ports(const Daemon::Options& options) {
  const Ranges ports(options.containers.port_watch.isolated);
  return ports.empty() ? "" : to_string(ports);
}

}  // namespace

OptionFlags container_network_options() {
  return {
      text_flag({.name = "network-cni-config-dir",
                 .value = "DIR",
                 .help = "Folder with one file per network, for the network/cni isolator.",
                 .standard = "none"},
                cni_configs),
      text_flag({.name = "network-cni-plugins-dir",
                 .value = "DIR:...",
                 .help = "Folders to search for CNI plugins."},
                cni_plugins),
      duration_flag("network-cni-plugin-timeout", "Time after which a CNI plugin is killed.",
                    cni_timeout, {milliseconds(1), minutes(10)}),
      parsed_flag({.name = "default-container-dns",
                   .value = std::string(kJson),
                   .help = "Mesos ContainerDNSInfo for containers in CNI and Docker networks that "
                           "get no other name servers.",
                   .standard = "none"},
                  read_default_dns, show_nothing),
      duration_flag("container-ports-watch-interval",
                    "Interval between checks by the network/ports isolator.", ports_interval,
                    {milliseconds(1), days(1)}),
      bool_flag(
          "enforce-container-ports",
          "Kill containers that listen on ports they do not own. Needs the network/ports isolator.",
          ports_enforced),
      bool_flag("check-agent-port-range-only",
                "Make network/ports check only the ports that the agent offers.", agent_ports_only),
      parsed_flag({.name = "container-ports-isolated-range",
                   .value = "RANGES",
                   .help = "Ports that network/ports checks, such as '[1-32000]'.",
                   .range = "0 to 65535",
                   .standard = "all"},
                  read_isolated_ports, show_isolated_ports),
  };
}

}  // namespace meseta::cli
