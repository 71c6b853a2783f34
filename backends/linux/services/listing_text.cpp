#include "backends/linux/services/listing_text.hpp"

#include <algorithm>
#include <cctype>
#include <kainjow/mustache.hpp>

#include "services/address_book.hpp"

namespace meseta {

namespace {

namespace mustache = kainjow::mustache;

std::string harmless(std::string text) {
  const auto is_special = [](unsigned char c) {
    return std::isalnum(c) == 0 && c != '.' && c != '-' && c != ':';
  };
  std::replace_if(text.begin(), text.end(), is_special, '_');
  return text;
}

mustache::data listed_instance(const services::Address& instance) {
  mustache::data data;
  data.set("task", instance.task);
  data.set("version", std::to_string(instance.version));
  data.set("index", std::to_string(instance.index));
  data.set("hostname", harmless(instance.hostname));
  data.set("address", harmless(instance.address));
  mustache::data named;
  for (std::size_t i = 0; i < instance.ports.size(); ++i) {
    const std::string number = std::to_string(instance.ports[i].host);
    if (i == 0) data.set("port", number);
    data.set("port" + std::to_string(i), number);
    if (!instance.ports[i].name.empty()) named.set(instance.ports[i].name, number);
  }
  data.set("ports", named);
  return data;
}

}  // namespace

Result<std::string> listing_text(const std::string& pattern, const services::State& state) {
  services::Addresses addresses;
  for (const services::Service& service : state.services) {
    addresses[service.name] = services::listed_addresses(service);
  }
  return filled_text(pattern, addresses);
}

Result<std::string> filled_text(const std::string& pattern, const services::Addresses& addresses) {
  mustache::data all;
  for (const auto& [name, listed] : addresses) {
    mustache::data instances(mustache::data::type::list);
    for (const services::Address& instance : listed) instances.push_back(listed_instance(instance));
    all.set(name, instances);
  }
  mustache::mustache parsed(pattern);
  std::string text = parsed.render(all);
  if (!parsed.is_valid()) return refuse(parsed.error_message());
  return text;
}

}  // namespace meseta
