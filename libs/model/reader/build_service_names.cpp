#include "model/reader/build_service_names.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "engine/resources/text_cursor.hpp"
#include "services/network/name_settings.hpp"

namespace meseta {

namespace {

struct NameKey {
  const char* name;
  const google::protobuf::RepeatedPtrField<std::string>& items;
  bool (*is_valid)(std::string_view);
  const char* expected;
};

bool is_extra_host(std::string_view text) { return services::parse_extra_host(text).has_value(); }

}  // namespace

void build_service_names(const scenario::ServiceOrJob& from, bool has_namespace,
                         const Building& building, services::TaskSpec& task) {
  const auto read = [&](const NameKey& key) {
    if (!key.items.empty() && (!has_namespace || task.image.empty())) {
      building.refuse(
          from, key.name,
          std::string(key.name) + (has_namespace ? " is given without image; expected both"
                                                 : " needs a namespace, as in namespace: shop"));
    }
    for (int i = 0; i < key.items.size(); ++i) {
      if (key.is_valid(key.items[i])) continue;
      building.findings.refuse(building.places.of_item(from, key.name, i),
                               "an item of " + std::string(key.name) + " is " +
                                   quote_input(key.items[i]) + "; expected " + key.expected);
    }
    return std::vector<std::string>(key.items.begin(), key.items.end());
  };
  services::ContainerSettings& to = task.container;
  for (const std::string& text :
       read({"extra_hosts", from.extra_hosts(), is_extra_host,
             "NAME=ADDRESS or NAME=host-gateway, as in printer=192.0.2.7"})) {
    if (auto host = services::parse_extra_host(text)) to.extra_hosts.push_back(*std::move(host));
  }
  to.dns = read({"dns", from.dns(), services::is_ip_address, "an address such as 192.0.2.53"});
  to.dns_search = read(
      {"dns_search", from.dns_search(), services::is_host_name, "a domain such as example.org"});
  to.dns_options = read({"dns_options", from.dns_options(), services::is_resolver_option,
                         "a resolv.conf option such as ndots:2"});
}

}  // namespace meseta
