#include "backends/linux/daemon/process/network_link.hpp"

#include <utility>

#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "backends/linux/daemon/transport/remote_master.hpp"
#include "backends/linux/services/master/master_network.hpp"

namespace meseta {

namespace {

std::string problem_with_flags(const DaemonOptions& options) {
  const auto names = [](const std::string& list, const char* name) {
    return list.find(name) != std::string::npos;
  };
  if (options.launcher) return "its agent does not run containers";
  if (names(options.isolation, "network/port_mapping"))
    return "its agent uses network/port_mapping";
  const std::string& on_request = options.containers.on_request;
  if (on_request == "all" || names(on_request + options.isolation, "network/private")) return "";
  return "--isolation-on-request does not include network/private";
}

}  // namespace

NetworkLink::NetworkLink(Parts parts)
    : parts_(std::move(parts)), network_(parts_.options.containers.private_network) {
  const DaemonOptions& options = parts_.options;
  network_->start(
      {.work = options.work,
       .port = options.port,
       .offered_ports = options.resources.ports().list(),
       .problem = problem_with_flags(options),
       .on_report_changed = [this] { parts_.reactor.post([this] { send_report(); }); }});
  if (parts_.remote_master != nullptr) {
    parts_.remote_master->on_network([this](std::string_view bytes) { receive(bytes); },
                                     [this] { return to_bytes(network_->report()); });
  }
  send_report();
}

NetworkLink::~NetworkLink() { network_->stop(); }

void NetworkLink::receive(std::string_view bytes) {
  if (auto update = services::read_network_update(bytes))
    return network_->receive(*std::move(update));
  parts_.log.write(LogLevel::Error, "private_network_failed",
                   {{"why", "a network update is damaged"}});
}

void NetworkLink::send_report() {
  const services::NetworkReport report = network_->report();
  if (std::exchange(failure_, report.failure) != failure_ && !failure_.empty())
    parts_.log.write(LogLevel::Error, "private_network_failed", {{"why", failure_}});
  if (std::exchange(why_unchecked_, report.why_unchecked) != why_unchecked_) {
    if (why_unchecked_.empty()) {
      parts_.log.write(LogLevel::Info, "firewall_checked", {});
    } else {
      parts_.log.write(LogLevel::Warning, "firewall_not_checked", {{"why", why_unchecked_}});
    }
  }
  if (parts_.remote_master != nullptr) return parts_.remote_master->send_network_report();
  parts_.local_master->receive_report(
      {.nodes = parts_.agents,
       .session = this,
       .is_open = [] { return true; },
       .send = [this](const std::string& bytes) { receive(bytes); }},
      to_bytes(report));
}

void NetworkLink::write(MetricWriter& out) const {
  out.add({"slave/slow_tunnel", "agent_slow_tunnel",
           "1 if the private network uses wireguard-go, as the kernel has no WireGuard."},
          {}, std::uint64_t{network_->is_slow() ? 1U : 0U});
}

}  // namespace meseta
