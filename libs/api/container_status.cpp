#include "api/container_status.hpp"

#include "api/json/json.hpp"
#include "mesos/v1/mesos.pb.h"
#include "services/report/agent_remarks.hpp"

namespace meseta::api {

namespace {

mesos::v1::NetworkInfo network_info_of(const NetworkStatus& network) {
  using Info = mesos::v1::NetworkInfo;
  Info info;
  static_cast<void>(from_partial_json(network.info, info));
  info.clear_ip_addresses();
  for (const std::string& address : network.addresses) {
    auto& added = *info.add_ip_addresses();
    added.set_protocol(address.find(':') == std::string::npos ? Info::IPv4 : Info::IPv6);
    added.set_ip_address(address);
  }
  return info;
}

// Adds a label to `status`, unless `value` is empty or the key exists. We use labels and leave the
// status message alone, because the message may come from the executor, and frameworks may parse
// it.
void add_status_label(const char* key, const std::string& value, mesos::v1::TaskStatus& status) {
  if (value.empty()) return;
  for (const mesos::v1::Label& label : status.labels().labels()) {
    if (label.key() == key) return;
  }
  mesos::v1::Label& label = *status.mutable_labels()->add_labels();
  label.set_key(key);
  label.set_value(value);
}

}  // namespace

std::string network_json(const NetworkStatus& network) {
  return to_standard_json(network_info_of(network));
}

Text with_container(const Text& known, const ContainerFacts& facts) {
  mesos::v1::TaskStatus status;
  static_cast<void>(status.ParsePartialFromString(known.str()));
  if (!status.has_executor_id()) status.mutable_executor_id()->set_value(facts.executor);
  add_status_label(services::kWarningLabel, facts.warning, status);
  add_status_label(services::kCauseLabel, facts.cause, status);
  auto& container = *status.mutable_container_status();
  if (!container.has_container_id()) {
    container.mutable_container_id()->set_value(facts.container);
    if (!facts.parent.empty()) {
      container.mutable_container_id()->mutable_parent()->set_value(facts.parent);
    }
  }
  if (facts.pid && !container.has_executor_pid()) container.set_executor_pid(*facts.pid);
  if (container.network_infos().empty()) {
    for (const NetworkStatus& network : facts.networks) {
      *container.add_network_infos() = network_info_of(network);
    }
  }
  if (!facts.ip.empty() && container.network_infos().empty()) {
    container.add_network_infos()->add_ip_addresses()->set_ip_address(facts.ip);
  }
  return Text(status.SerializePartialAsString());
}

Text status_labels(const Labels& labels) {
  mesos::v1::TaskStatus status;
  for (const auto& [key, value] : labels) {
    auto& label = *status.mutable_labels()->add_labels();
    label.set_key(key);
    label.set_value(value);
  }
  return Text(status.SerializePartialAsString());
}

std::string executor_in(const Text& known) {
  mesos::v1::TaskStatus status;
  static_cast<void>(status.ParsePartialFromString(known.str()));
  return status.executor_id().value();
}

}  // namespace meseta::api
