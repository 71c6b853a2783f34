// CniOptions and PortWatchOptions are the options of the isolators `network/cni` and
// `network/ports`.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/default_dns.hpp"
#include "engine/base/time.hpp"
#include "engine/resources/ranges.hpp"

namespace meseta {

struct CniOptions {
  std::string config_folder;
  std::string plugin_folders = "/opt/cni/bin:/usr/lib/cni";
  Duration plugin_timeout = seconds(30);
  DefaultDns dns = {};
};

struct PortWatchOptions {
  Duration interval = seconds(30);
  // If true, a container that listens on a port that is not its own is stopped. Otherwise it is
  // only reported.
  bool enforced = false;
  std::vector<Range> isolated;  // The ports that are checked. If empty, all ports are checked.
  bool agent_ports_only = false;
  std::vector<Range> agent_ports;
};

}  // namespace meseta
