#include "model/convert/compose_networks.hpp"

#include <algorithm>
#include <cctype>

#include "engine/resources/text_cursor.hpp"

namespace meseta::convert {

namespace {

// The network key that stands for `network_mode: bridge`. No network in a Compose file can have
// this key.
constexpr const char* kDefaultBridgeKey = "(bridge)";
// The maximum number of items in a service's `networks`.
constexpr std::size_t kJoinedNetworksMax = 32;

// Normalizes a project name as Compose does. For example, `My Shop_2` becomes `myshop_2`.
std::string docker_project_name(const std::string& name) {
  std::string plain = lower_case(name);
  std::erase_if(plain,
                [](unsigned char c) { return std::isalnum(c) == 0 && c != '_' && c != '-'; });
  return plain.erase(0, plain.find_first_not_of("_-"));
}

std::vector<std::string> network_keys_of(const ForeignValue& service) {
  if (service["network_mode"].peek() == "bridge") return {kDefaultBridgeKey};
  std::vector<std::string> keys;
  for (const ForeignValue& item : service["networks"].items()) keys.push_back(item.peek());
  for (const ForeignValue& entry : service["networks"].entries()) keys.push_back(entry.key());
  if (keys.empty()) keys.emplace_back("default");
  std::ranges::sort(keys);
  keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
  return keys;
}

// Returns true if an option of Docker's bridge or overlay driver blocks or protects traffic.
bool isolates(const ForeignValue& option) {
  const std::string& key = option.key();
  if (key.ends_with("enable_icc") || key.ends_with("enable_ip_masquerade"))
    return compose_flag(option.peek()) != true;
  return key.ends_with("host_binding_ipv4") || key == "encrypted" || option.peek() == "isolated";
}

// Adds `name=address` to the service's `extra_hosts`. Compose allows square brackets around the
// address, and they are removed here.
void add_extra_host(const std::string& name, std::string address, const ForeignValue& from,
                    const NewerKeys& newer) {
  if (address.starts_with('[') && address.ends_with(']'))
    address = address.substr(1, address.size() - 2);
  newer.append("extra_hosts", name + "=" + address, from);
}

}  // namespace

std::set<std::string> host_like_words(std::string text) {
  const auto separates = [](unsigned char c) {
    return std::isalnum(c) == 0 && c != '-' && c != '_' && c != '.';
  };
  std::ranges::replace_if(text, separates, ' ');
  const std::vector<std::string> words = split_text(' ', text);
  return {words.begin(), words.end()};
}

bool refers_to_host(const std::string& variable, const std::string& value,
                    const std::string& host) {
  for (const char* const word :
       {"HOST", "HOSTS", "HOSTNAME", "SERVER", "ADDR", "ADDRESS", "URL", "URI"}) {
    if (value == host && variable.ends_with(word)) return true;
  }
  const auto is_inner = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.';
  };
  const std::string text = "  " + value + "  ";
  for (std::size_t at = text.find(host, 2); at != std::string::npos; at = text.find(host, at + 1)) {
    const std::size_t end = at + host.size();
    if (end + 2 > text.size() || is_inner(text[at - 1]) || is_inner(text[end])) continue;
    const bool in_url = text[at - 1] == '@' || text.compare(at - 2, 2, "//") == 0;
    if (text[end] == ':' ? '0' <= text[end + 1] && text[end + 1] <= '9'
                         : in_url && text[end] != '@')
      return true;
  }
  return false;
}

bool checks_host(const ForeignValue& service, const std::string& host) {
  const ForeignValue test = service["healthcheck"]["test"];
  std::string line = " " + test.peek();
  for (const ForeignValue& word : test.items()) line += " " + word.peek();
  return refers_to_host("", line, host) ||
         (line + " ").find(" -h " + host + " ") != std::string::npos;
}

void convert_compose_resolver(const ForeignValue& service, const NewerKeys& newer) {
  const ForeignValue hostname = service["hostname"];
  if (!hostname.text().empty()) newer.set("hostname", text_node(hostname.text()), hostname);
  for (const ForeignValue& entry : service["extra_hosts"].entries()) {
    if (!entry.items().empty()) entry.skip();
    for (const ForeignValue& one : text_or_items(entry))
      add_extra_host(entry.key(), one.text(), one, newer);
  }
  for (const ForeignValue& item : service["extra_hosts"].items()) {
    const std::string text = item.text();
    const std::size_t end = text.find(text.find('=') == std::string::npos ? ':' : '=');
    for (const std::string& address : split_text(',', text.substr(end + 1)))
      add_extra_host(text.substr(0, end), address, item, newer);
  }
  for (const auto& [key, own] :
       {std::pair{"dns", "dns"}, {"dns_search", "dns_search"}, {"dns_opt", "dns_options"}}) {
    for (const ForeignValue& item : text_or_items(service[key]))
      newer.append(own, item.text(), item);
  }
}

ComposeNetworks::ComposeNetworks(const ForeignValue& root, const std::string& project,
                                 bool has_parts)
    : root_(root), project_(docker_project_name(project)), has_parts_(has_parts) {
  for (const ForeignValue& one : root["networks"].entries()) definitions_.emplace(one.key(), one);
}

ComposeNetworks::Network ComposeNetworks::network_of(const std::string& key) const {
  const auto found = definitions_.find(key);
  if (found == definitions_.end())
    return {.name = project_ + (key == kDefaultBridgeKey ? ".bridge" : "_" + key)};
  const ForeignValue& from = found->second;
  const bool external = is_switched_on(from["external"]) || !from["external"].entries().empty();
  const std::string name = from["name"].text(from["external"]["name"].text());
  const std::string usual = external ? key : project_ + "_" + key;
  return {.name = name.empty() ? usual : name,
          .internal = is_switched_on(from["internal"]),
          .external = external,
          .shared_with = from["x-meseta"]["shared_with"].texts()};
}

bool ComposeNetworks::is_plain(const std::string& key) const {
  const Network network = network_of(key);
  return key == "default" && network.name == project_ + "_default" && !network.internal &&
         !network.external && network.shared_with.empty();
}

bool ComposeNetworks::is_internal_only(const ForeignValue& service) const {
  return has_parts_ && std::ranges::all_of(network_keys_of(service), [&](const std::string& key) {
           return network_of(key).internal;
         });
}

void ComposeNetworks::read_definition(const std::string& key) {
  const auto found = definitions_.find(key);
  if (found == definitions_.end() || !read_.insert(key).second) return;
  const ForeignValue& from = found->second;
  const Network network = network_of(key);
  from["x-meseta"]["shared_with"].skip();
  const std::string driver = from["driver"].text();
  if (!driver.empty() && driver != "bridge" && driver != "overlay") {
    report(ComposeCase::OtherNetworkDriver, from["driver"]);
  } else if (network.external && network.name == "host") {
    report(ComposeCase::OtherNetworkDriver, from["external"]);
  } else if (network.external && has_parts_) {
    report(ComposeCase::ExternalNetwork, from["external"]);
  }
  for (const ForeignValue& option : from["driver_opts"].entries()) {
    if (isolates(option)) report(ComposeCase::ClosedByDriver, option);
  }
  if (!has_parts_ && (network.internal || network.external)) report(ComposeCase::OneNetwork, from);
}

bool ComposeNetworks::claim(const std::string& name, const std::vector<std::string>& keys,
                            const ForeignValue& from, const ServiceDraft& to,
                            ComposeCase if_taken) {
  from.skip();
  bool is_new = false;
  for (const std::string& key : keys) {
    const auto owner = owners_.find({key, name});
    is_new = is_new || owner == owners_.end();
    if (owner == owners_.end() || owner->second == to.name()) continue;
    report(if_taken, from, {quote_input(name)});
    return false;
  }
  for (const std::string& key : keys) owners_.emplace(std::pair{key, name}, to.name());
  return is_new;
}

void ComposeNetworks::add_alias(const std::string& name, const ForeignValue& from, ServiceDraft& to,
                                ComposeCase if_taken) {
  if (name.empty() || !to.is_private() || to.is_job()) return;
  std::vector<std::string> keys = writes_parts_ ? keys_.at(to.name()) : std::vector<std::string>();
  keys.emplace_back();
  if (claim(name, keys, from, to, if_taken)) to.append("aliases", text_node(name), from);
}

bool ComposeNetworks::is_repeated(const std::string& address, std::string_view text) {
  constexpr std::string_view kDigits = "0123456789";
  for (text = addresses_.empty() ? text : ""; !text.empty();) {
    text.remove_prefix(std::min(text.find_first_of(kDigits), text.size()));
    const std::string_view word = text.substr(0, text.find_first_not_of("0123456789."));
    if (std::ranges::count(word, '.') == 3) ++addresses_[std::string(word)];
    text.remove_prefix(word.size());
  }
  return addresses_[address] > 1;
}

void ComposeNetworks::add_names(const ForeignValue& service, StackDraft& stack,
                                const std::string& text) {
  ServiceDraft& to = *stack.find(service.key());
  if (service.key() != to.name())
    add_alias(service.key(), service["image"], to, ComposeCase::NameIsTaken);
  for (const char* const key : {"container_name", "hostname"})
    add_alias(service[key].peek(), service[key], to, ComposeCase::NameIsTaken);
  // The host name from `container_name` does not resolve in Docker either, so it needs no note.
  if (!to.is_private()) service["container_name"].skip();
  for (const ForeignValue& network : service["networks"].entries()) {
    if (!writes_parts_) {
      for (const ForeignValue& alias : network["aliases"].items())
        add_alias(alias.peek(), alias, to, ComposeCase::NameIsTaken);
    }
    const std::string address = network["ipv4_address"].peek();
    if (!address.empty() && is_repeated(address, text))
      report(ComposeCase::FixedAddress, network["ipv4_address"], {to.name()});
  }
  if (!to.has_one_instance() && checks_host(service, service.key()))
    report(ComposeCase::ChecksOwnName, service["healthcheck"]);
  for (const ForeignValue& link : service["links"].items()) {
    const std::vector<std::string> parts = split_text(':', link.peek());
    ServiceDraft* const other = stack.find(parts.front());
    if (other != nullptr && parts.size() > 1)
      add_alias(parts.back(), link, *other, ComposeCase::LinkIsTaken);
  }
}

void ComposeNetworks::add_names_in(const std::string& text, const ForeignValue& from,
                                   StackDraft& stack) {
  if (!has_parts_) return;
  for (const std::string& word : host_like_words(text)) {
    const std::size_t dot = word.find('.');
    ServiceDraft* service = dot == std::string::npos ? nullptr : stack.find(word.substr(0, dot));
    if (service != nullptr && network_names_.contains({service->name(), word.substr(dot + 1)}))
      add_alias(word, from, *service, ComposeCase::NameIsTaken);
    const std::size_t begin = project_.size() + 1;
    const std::size_t dash = word.rfind('-');
    if (!word.starts_with(project_ + "-") || dash < begin || !read_number(word.substr(dash + 1)))
      continue;
    service = stack.find(word.substr(begin, dash - begin));
    if (service == nullptr) continue;
    if (!service->has_one_instance()) {
      report(ComposeCase::NameOfReplica, from, {quote_input(word)});
    } else if (word.ends_with("-1")) {
      add_alias(word, from, *service, ComposeCase::NameIsTaken);
    }
  }
}

// Writes the `networks` key of the service. If the `aliases` or `shared_with` of a network are
// refused, the service still joins that network. Otherwise the service would stay in the network
// that its whole namespace shares.
void ComposeNetworks::join(const ForeignValue& service, ServiceDraft& to) {
  const ForeignValue from = service["networks"].otherwise(service["image"]);
  for (const std::string& key : network_keys_of(service)) {
    const Network network = network_of(key);
    const YamlNode plain = map_node({{"name", network.name},
                                     {"internal", network.internal ? "true" : ""},
                                     {"external", network.external ? "true" : ""}});
    std::vector<std::string> aliases;
    for (const ForeignValue& alias : service["networks"][key]["aliases"].items()) {
      if (!to.is_job() && claim(alias.peek(), {key}, alias, to, ComposeCase::NameIsTaken))
        aliases.push_back(alias.peek());
    }
    YamlNode whole = plain;
    if (!aliases.empty()) whole.entries.push_back({.key = "aliases", .value = list_node(aliases)});
    if (!network.shared_with.empty())
      whole.entries.push_back({.key = "shared_with", .value = list_node(network.shared_with)});
    const bool has_more = whole.entries.size() > plain.entries.size();
    if (!to.append("networks", whole, from) && has_more) to.append("networks", plain, from);
  }
}

void ComposeNetworks::write_to(StackDraft& stack, const std::string& text) {
  std::vector<ForeignValue> services = root_["services"].entries();
  std::erase_if(services,
                [&](const ForeignValue& one) { return stack.find(one.key()) == nullptr; });
  std::set<std::vector<std::string>> memberships;
  for (const ForeignValue& service : services) {
    for (const ForeignValue& item : service["networks"].items()) item.skip();
    if (stack.find(service.key())->has("network")) continue;
    const std::vector<std::string> keys = network_keys_of(service);
    memberships.insert(keys);
    for (const std::string& key : keys) {
      read_definition(key);
      writes_parts_ = writes_parts_ || (has_parts_ && !is_plain(key));
    }
  }
  for (const ForeignValue& service : services) {
    const std::string& name = stack.find(service.key())->name();
    owners_.emplace(std::pair{"", name}, name);
    std::vector<std::string>& keys = keys_[name] = network_keys_of(service);
    keys.resize(std::min(keys.size(), kJoinedNetworksMax));
    for (const std::string& key : keys) {
      owners_.emplace(std::pair{key, name}, name);
      if (has_parts_) network_names_.emplace(name, network_of(key).name);
    }
    const ForeignValue own = service["networks"].otherwise(service["network_mode"]);
    if (has_parts_ && service["network_mode"].is("bridge"))
      report(ComposeCase::DefaultBridge, service["network_mode"]);
    if (!has_parts_ && memberships.size() > 1 && own.given() && own.peek() != "host")
      report(ComposeCase::OneNetwork, own);
  }
  if (!stack.private_network) return;
  for (const ForeignValue& service : services) add_names(service, stack, text);
  for (const ForeignValue& service : services) {
    ServiceDraft& to = *stack.find(service.key());
    if (writes_parts_ && to.is_private()) join(service, to);
  }
  // Add aliases for the Docker host names that commands mention. This comes last, so that the names
  // that the file declares take precedence.
  for (const ForeignValue& service : services) {
    for (const ForeignValue& words :
         {service["command"], service["entrypoint"], service["healthcheck"]["test"]}) {
      for (const ForeignValue& word : text_or_items(words)) add_names_in(word.peek(), word, stack);
    }
  }
}

}  // namespace meseta::convert
