#include "services/network/port_check.hpp"

#include <algorithm>

namespace meseta::services {

namespace {

bool needs_mapping(const Port& port) {
  return !port.udp && port.inner != 0 && port.inner != port.host;
}

std::optional<std::size_t> port_to_check(const Version& version, const Instance& instance,
                                         bool in_cluster) {
  const TaskSpec& task = version.task;
  if (task.image.empty() || instance.docker || (!task.network.empty() && task.network != "bridge"))
    return std::nullopt;
  const bool is_new =
      task.is_group() || !task.data.empty() || (in_cluster && !version.image.keeps_earlier_user());
  const auto port = std::find_if(instance.ports.begin(), instance.ports.end(), needs_mapping);
  if (!is_new || port == instance.ports.end()) return std::nullopt;
  return static_cast<std::size_t>(port - instance.ports.begin());
}

}  // namespace

bool checks_port_beside_health(const Version& version, const Instance& instance, bool in_cluster) {
  const Health& health = version.task.health;
  return (health.kind == CheckKind::Command || (health.follows_image() && instance.checked)) &&
         port_to_check(version, instance, in_cluster);
}

const Port& mapped_port(const Instance& instance) {
  return *std::find_if(instance.ports.begin(), instance.ports.end(), needs_mapping);
}

std::optional<TaskSpec> with_port_check(const Version& version, const Instance& instance,
                                        bool in_cluster) {
  const TaskSpec& task = version.task;
  const auto port = port_to_check(version, instance, in_cluster);
  if (!port || task.health.kind != CheckKind::None) return std::nullopt;
  TaskSpec checked = task;
  // This check never kills the task. `update.timeout` alone limits how long the start may take.
  checked.health = {.kind = CheckKind::Tcp,
                    .port = static_cast<std::uint32_t>(*port),
                    .interval = kPortCheck.interval,
                    .timeout = kPortCheck.timeout,
                    .grace = days(1),
                    .failures_max = INT32_MAX};
  return checked;
}

std::string port_advice(const Service& service, const Instance& instance) {
  if (!instance.is_running() || !instance.checked || instance.healthy) return "";
  const Version* const version = service.version(instance.version);
  const auto port = std::find_if(instance.ports.begin(), instance.ports.end(), needs_mapping);
  if (version == nullptr || port == instance.ports.end() ||
      ((version->task.health.kind != CheckKind::None || version->task.health.follows_image()) &&
       !instance.port_closed)) {
    return "";
  }
  const auto index = port - instance.ports.begin();
  return "nothing listens on $PORT" + (index == 0 ? "" : std::to_string(index)) + " yet (" +
         (version->task.is_group() ? "with sidecars or steps" : "without Docker") + ", port " +
         std::to_string(port->inner) + " of the image needs a CNI `network`)";
}

std::string unmapped_port_remedy(const Service& service, const Instance& instance) {
  const Version* const version = service.version(instance.version);
  if (version == nullptr || instance.docker) return "";
  const TaskSpec& task = version->task;
  const Health& health = task.health;
  const bool checks_port = health.kind == CheckKind::Http || health.kind == CheckKind::Tcp;
  if (task.image.empty() || task.private_network ||
      (!task.network.empty() && task.network != "bridge") || !checks_port ||
      health.port >= instance.ports.size() || !needs_mapping(instance.ports[health.port]))
    return "";
  return std::string(task.is_group() ? "with sidecars or steps" : "without Docker") +
         ", nothing is forwarded to port " + std::to_string(instance.ports[health.port].inner) +
         " of the image: make the program listen on $PORT" +
         (health.port == 0 ? "" : std::to_string(health.port)) + ", or set `private_network: true`";
}

}  // namespace meseta::services
