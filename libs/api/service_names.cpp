#include "api/service_names.hpp"

#include "api/container_labels.hpp"
#include "mesos/v1/mesos.pb.h"
#include "services/network/name_settings.hpp"

namespace meseta::api {

namespace {

void write_names_for_docker(const services::ContainerSettings& from, mesos::v1::TaskInfo& to) {
  const auto add = [&](const char* key, const std::string& value) {
    mesos::v1::Parameter& parameter = *to.mutable_container()->mutable_docker()->add_parameters();
    parameter.set_key(key);
    parameter.set_value(value);
  };
  for (const auto& [name, address] : from.extra_hosts) add("add-host", name + ":" + address);
  for (const std::string& address : from.dns) add("dns", address);
  for (const std::string& domain : from.dns_search) add("dns-search", domain);
  for (const std::string& option : from.dns_options) add("dns-option", option);
}

}  // namespace

void write_name_settings(const services::TaskSpec& task, const services::Instance& instance,
                         mesos::v1::TaskInfo& to) {
  const services::ContainerSettings& from = task.container;
  if (instance.docker && !task.private_network) return write_names_for_docker(from, to);
  const int labels_before = to.labels().labels_size();
  const auto add = [&](const char* key, const std::string& value) {
    mesos::v1::Label& label = *to.mutable_labels()->add_labels();
    label.set_key(key);
    label.set_value(value);
  };
  // The address at which the container reaches its machine. In the private network only the agent
  // knows that address, so the agent replaces kHostGateway there.
  const std::string machine =
      to.container().network_infos().empty() ? "127.0.0.1" : instance.address;
  for (const auto& [name, address] : from.extra_hosts) {
    const bool means_machine = address == services::kHostGateway && !task.private_network;
    add(kExtraHostLabel, (means_machine ? machine : address) + " " + name);
  }
  for (const std::string& address : from.dns) add(kResolverLabel, "nameserver " + address);
  const auto add_line = [&](std::string line, const std::vector<std::string>& words) {
    for (const std::string& word : words) line += " " + word;
    if (!words.empty()) add(kResolverLabel, line);
  };
  add_line("search", from.dns_search);
  add_line("options", from.dns_options);
  if (to.labels().labels_size() > labels_before)
    to.mutable_command()->add_uris()->set_value(kNameLabelsUri);
}

}  // namespace meseta::api
