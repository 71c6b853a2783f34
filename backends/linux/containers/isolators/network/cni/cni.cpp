#include "backends/linux/containers/isolators/network/cni/cni.hpp"

#include <filesystem>
#include <set>
#include <sstream>

#include "backends/linux/containers/common/network_members.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_names.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_networks.hpp"
#include "backends/linux/containers/isolators/network/cni/cni_plugin.hpp"
#include "backends/linux/containers/netlink/links.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

// A file in the network's folder that holds the id of the agent process which last ran ADD or
// CHECK.
constexpr const char* kCheckedByFile = "/checked_by";

// Makes each folder in a colon-separated list absolute, because the agent that later runs DEL may
// have a different working folder.
std::string absolute_folders(const std::string& folders) {
  std::string all;
  std::istringstream list(folders);
  for (std::string folder; std::getline(list, folder, ':');) {
    if (!folder.empty())
      all.append(all.empty() ? "" : ":").append(std::filesystem::absolute(folder));
  }
  return all;
}

// Returns the configuration of the network `name`. Errors in other files are ignored, so that a
// file that has become invalid fails only the tasks that need it.
Result<CniConfig> network_named(const std::string& name, const CniConfigs& configs) {
  const auto found = configs.networks.find(name);
  if (found != configs.networks.end()) return found->second;
  std::string known;
  for (const auto& [each, config] : configs.networks) {
    known.append(known.empty() ? "; expected one of " : ", ").append(each);
  }
  const std::string unusable =
      configs.errors.empty() ? "" : "; cannot use " + configs.errors.front();
  return refuse("unknown network " + quote_input(name) + known + unusable);
}

Result<void> check_port_mapping(const api::Container::Docker::Port& port, const Ranges& owned,
                                const std::string& owner) {
  if (!owned.contains(port.host)) {
    return refuse("port_mappings: the " + owner + " does not own port " +
                  std::to_string(port.host));
  }
  if (port.container == 0 || port.container > UINT16_MAX) {
    return refuse("port_mappings: container_port " + std::to_string(port.container) +
                  ": expected 1 to 65535");
  }
  if (port.protocol == "tcp" || port.protocol == "udp" || port.protocol == "sctp") return {};
  return refuse("port_mappings: protocol " + quote_input(port.protocol) +
                ": expected tcp, udp or sctp");
}

// Returns the resolv.conf text for the first of the plan's networks that has default settings in
// `dns`, or an empty string if none has.
std::string default_resolver(const ContainerPlan& plan, const DefaultDns& dns) {
  for (const ContainerPlan::Cni::Joined& network : plan.cni.networks) {
    const auto config = CniConfig::parse(network.config);
    const auto* const settings = config ? dns.find(DefaultDns::Mode::Cni, config->name) : nullptr;
    if (settings != nullptr) return settings->text();
  }
  return {};
}

Result<void> set_loopback_up() {
  auto socket = netlink::Socket::open();
  TRY(socket);
  const auto loopback = netlink::get_link(*socket, "lo");
  TRY(loopback);
  return netlink::change_link(*socket, *loopback, {.up = true});
}

}  // namespace

Result<std::unique_ptr<const Isolator>> Cni::make(CniOptions options) {
  if (options.config_folder.empty()) {
    return refuse(
        "missing --network-cni-config-dir; expected a folder with a file for each network");
  }
  options.plugin_folders = absolute_folders(options.plugin_folders);
  const CniConfigs configs = CniConfigs::read(options.config_folder);
  if (!configs.errors.empty()) return refuse(configs.errors.front());
  for (const auto& [name, config] : configs.networks) {
    for (const CniConfig::Plugin& plugin : config.plugins) {
      const auto found = find_cni_plugin(plugin.type, options.plugin_folders);
      if (!found) return refuse("network '" + name + "': " + found.error().message);
    }
  }
  return std::make_unique<Cni>(std::move(options));
}

Result<void> Cni::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (container.spec.networks.empty()) return {};
  const bool shared = container.spec.shares_networks;
  if (shared && container.spec.hostname != container.spec.executor_hostname) {
    return refuse(
        "container.hostname: the task shares its executor's network, so it must use the executor's "
        "hostname");
  }
  const CniConfigs configs = CniConfigs::read(options_.config_folder);
  const Ranges owned(shared ? container.executor_ports : container.ports);
  std::set<std::string> names;
  for (const api::Container::Network& request : container.spec.networks) {
    auto config = network_named(request.name, configs);
    TRY(config);
    if (!names.insert(request.name).second)
      return refuse("network '" + request.name + "' is given twice");
    for (const auto& port : request.ports)
      TRY(check_port_mapping(port, owned, shared ? "executor" : "task"));
    TRY(config->add_request(request));
    plan.cni.networks.push_back({.config = config->text(), .info = request.info});
    // Check that the stored configuration can be parsed again, because the task's labels can make
    // it too large.
    if (const auto stored = CniConfig::parse(plan.cni.networks.back().config); !stored) {
      return refuse("network '" + request.name +
                    "' is invalid once the task's NetworkInfo is added: " + stored.error().message);
    }
  }
  plan.cni.plugins = options_.plugin_folders;
  plan.cni.timeout_ms = static_cast<std::uint64_t>(options_.plugin_timeout / milliseconds(1));
  plan.network.folder = NetworkFolder::of(container.id).path();
  if (shared) plan_shared_network(container, plan.network);
  return plan_name_files(container, plan);
}

Result<void> Cni::connect(const ContainerPlan& plan) const {
  if (plan.cni.networks.empty()) return {};
  const auto inside = NetworkNamespace::open(NetworkFolder(plan.network.folder).namespace_path());
  TRY(inside);
  TRY(inside->run(set_loopback_up));
  const auto results = CniNetworks(plan).add();
  TRY(results);
  static_cast<void>(write_durably(plan.network.folder + kCheckedByFile, process_));
  return write_name_files(plan, *results, default_resolver(plan, options_.dns));
}

Result<void> Cni::reconnect(const ContainerPlan& plan) const {
  const std::string checked_by = plan.network.folder + kCheckedByFile;
  if (plan.cni.networks.empty() || read_file(checked_by) == process_) return {};
  static_cast<void>(write_durably(checked_by, process_));
  return CniNetworks(plan).check();
}

}  // namespace meseta
