#include "backends/linux/containers/isolators/network/cni/cni_networks.hpp"

#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <utility>

#include "backends/linux/containers/isolators/network/cni/cni_plugin.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kCniPlanFile = "/cni";
constexpr const char* kCniLockFile = "/cni.lock";

std::string cni_interface(std::size_t index) { return "eth" + std::to_string(index); }

// Returns true if a network namespace is mounted at `path`. Without the mount, only a plain file
// remains, and plugins refuse such a path.
bool holds_namespace(const std::string& path) {
  struct statfs about {};
  return statfs(path.c_str(), &about) == 0 && about.f_type == NSFS_MAGIC;
}

Result<void> store_cni_file(const std::string& path, const std::string& text) {
  const auto written = write_durably(path, text);
  return written ? written : refuse("write " + path + ": " + written.error().message);
}

}  // namespace

CniNetworks::CniNetworks(const ContainerPlan& plan)
    : folder_(plan.network.folder), plan_(plan.cni) {
  // Use the copy in the network's folder if the plan has no networks, or if the network is shared.
  // A shared network keeps the configuration with which its first member created it.
  if ((!plan_.networks.empty() && plan.network.member.empty()) || folder_.path().empty()) return;
  const auto copy = parse_container_plan(read_file(folder_.path() + kCniPlanFile).value_or(""));
  if (copy && !copy->cni.networks.empty()) plan_ = copy->cni;
}

Result<std::vector<CniResult>> CniNetworks::add() const {
  std::vector<CniResult> results;
  if (plan_.networks.empty()) return results;
  TRY(store_cni_file(folder_.path() + kCniPlanFile, to_text(ContainerPlan{.cni = plan_})));
  for (std::size_t index = 0; index < plan_.networks.size(); ++index) {
    auto result = add(index);
    TRY(result);
    results.push_back(*std::move(result));
  }
  return results;
}

// Runs ADD for one network. Each plugin gets the result of the previous plugin.
Result<CniResult> CniNetworks::add(std::size_t index) const {
  const auto config = CniConfig::parse(plan_.networks[index].config);
  TRY(config);
  std::string result;
  for (const CniConfig::Plugin& plugin : config->plugins) {
    auto output = run("ADD", index, *config, plugin, result);
    TRY(output);
    result = *std::move(output);
    if (const auto valid = CniResult::parse(result); !valid) {
      return refuse("network '" + config->name + "': invalid result from " + plugin.type + ": " +
                    valid.error().message);
    }
  }
  TRY(store_cni_file(result_path(index), result));
  return CniResult::parse(result);
}

Result<void> CniNetworks::check() const {
  for (std::size_t index = 0; index < plan_.networks.size(); ++index) {
    const auto config = CniConfig::parse(plan_.networks[index].config);
    TRY(config);
    const auto result = read_file(result_path(index));
    if (!result || !config->check_enabled || config->predates_check()) continue;
    for (const CniConfig::Plugin& plugin : config->plugins) {
      TRY(run("CHECK", index, *config, plugin, *result));
    }
  }
  return {};
}

Result<void> CniNetworks::remove() const {
  Result<void> outcome;
  for (std::size_t index = plan_.networks.size(); index-- > 0;) {
    if (auto removed = remove(index); !removed) outcome = removed;
  }
  return outcome;
}

Result<void> CniNetworks::remove(std::size_t index) const {
  const auto config = CniConfig::parse(plan_.networks[index].config);
  TRY(config);
  const auto result = read_file(result_path(index));
  const std::string passed = config->predates_check() ? "" : result.value_or("");
  Result<void> outcome;
  for (auto plugin = config->plugins.rbegin(); plugin != config->plugins.rend(); ++plugin) {
    const auto done = run("DEL", index, *config, *plugin, passed);
    // Ignore a failed DEL if ADD never succeeded. A configuration that ADD refused also fails every
    // DEL, and would keep the namespace from ever being removed.
    if (!done && result) outcome = std::unexpected(done.error());
  }
  if (outcome) ::unlink(result_path(index).c_str());
  return outcome;
}

std::vector<api::NetworkStatus> CniNetworks::status() const {
  std::vector<api::NetworkStatus> all;
  for (std::size_t index = 0; index < plan_.networks.size(); ++index) {
    const auto result = CniResult::parse(read_file(result_path(index)).value_or(""));
    if (result) all.push_back({plan_.networks[index].info, result->addresses});
  }
  return all;
}

Result<std::string> CniNetworks::run(const char* command, std::size_t index,
                                     const CniConfig& config, const CniConfig::Plugin& plugin,
                                     const std::string& result) const {
  const std::string inside = folder_.namespace_path();
  const CniCall call{.command = command,
                     .container = folder_.container(),
                     .namespace_path = holds_namespace(inside) ? inside : "",
                     .interface = cni_interface(index),
                     .folders = plan_.plugins,
                     .lock = folder_.exists() ? folder_.path() + kCniLockFile : "",
                     .timeout = milliseconds(static_cast<std::int64_t>(plan_.timeout_ms))};
  auto output = call.run(plugin.type, config.input_of(plugin, result));
  if (output) return output;
  return refuse("network '" + config.name + "': " + command + " of " + plugin.type + ": " +
                output.error().message);
}

std::string CniNetworks::result_path(std::size_t index) const {
  return folder_.path() + "/" + cni_interface(index);
}

}  // namespace meseta
