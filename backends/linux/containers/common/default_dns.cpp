#include "backends/linux/containers/common/default_dns.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

namespace {

std::string dns_error_prefix(const JsonValue& value) {
  return "column " + std::to_string(value.column) + ": ";
}

// Returns an error unless `object` is a JSON object whose keys are all in `keys`. Without this
// check, a mistyped key would silently leave containers with the wrong name servers.
Result<void> check_dns_keys(const JsonValue& object, const std::vector<std::string>& keys) {
  const auto is_known = [&](const std::string& key) { return std::ranges::count(keys, key) > 0; };
  if (object.kind == JsonValue::Kind::Object && std::ranges::all_of(object.keys, is_known))
    return {};
  std::string list;
  for (const std::string& key : keys) list += (list.empty() ? "" : ", ") + key;
  return refuse(dns_error_prefix(object) + "expected an object with no keys other than " + list);
}

// Returns the text of `value`, which must be a JSON string of one word. Returns an empty string if
// `value` is null.
Result<std::string> dns_word(const JsonValue* value) {
  if (value == nullptr) return std::string();
  const auto is_visible = [](unsigned char letter) { return letter > ' '; };
  if (value->kind == JsonValue::Kind::String && !value->text.empty() &&
      std::ranges::all_of(value->text, is_visible))
    return value->text;
  return refuse(dns_error_prefix(*value) + "expected a string with a single word");
}

Result<void> read_dns_words(const JsonValue* list, std::vector<std::string>& words) {
  if (list == nullptr) return {};
  if (list->kind != JsonValue::Kind::Array)
    return refuse(dns_error_prefix(*list) + "expected a list of strings");
  for (const JsonValue& item : list->items) {
    const auto word = dns_word(&item);
    TRY(word);
    words.push_back(*word);
  }
  return {};
}

Result<DefaultDns::Settings> dns_settings_of(const JsonValue& entry) {
  const JsonValue* const dns = entry.find("dns");
  if (dns == nullptr) return refuse(dns_error_prefix(entry) + "expected the key dns");
  TRY(check_dns_keys(*dns, {"nameservers", "search", "options", "domain"}));
  const auto domain = dns_word(dns->find("domain"));
  TRY(domain);
  DefaultDns::Settings settings{.domain = *domain};
  TRY(read_dns_words(dns->find("nameservers"), settings.nameservers));
  TRY(read_dns_words(dns->find("search"), settings.search));
  TRY(read_dns_words(dns->find("options"), settings.options));
  return settings;
}

Result<std::pair<DefaultDns::Mode, std::string>> dns_network_of(const JsonValue& entry,
                                                                bool docker) {
  using Mode = DefaultDns::Mode;
  const auto mode = dns_word(entry.find("network_mode"));
  TRY(mode);
  const auto name = dns_word(entry.find("network_name"));
  TRY(name);
  if (!docker && *mode == "CNI") return std::pair(Mode::Cni, *name);
  if (docker && *mode == "USER") return std::pair(Mode::DockerUser, *name);
  if (docker && *mode == "BRIDGE") return std::pair(Mode::DockerBridge, std::string());
  return refuse(dns_error_prefix(entry) + "expected the network_mode " +
                (docker ? "BRIDGE or USER" : "CNI"));
}

}  // namespace

std::string DefaultDns::Settings::text() const {
  std::string all;
  for (const std::string& server : nameservers) all += "nameserver " + server + "\n";
  if (!domain.empty()) all += "domain " + domain + "\n";
  for (const auto& [keyword, words] :
       {std::pair("search", &search), std::pair("options", &options)}) {
    if (words->empty()) continue;
    all += keyword;
    for (const std::string& word : *words) all += " " + word;
    all += "\n";
  }
  return all;
}

Result<DefaultDns> DefaultDns::parse(std::string_view json) {
  const auto all = parse_json(json);
  TRY(all);
  TRY(check_dns_keys(*all, {"mesos", "docker"}));
  DefaultDns parsed;
  for (std::size_t i = 0; i < all->keys.size(); ++i) {
    const JsonValue& list = all->items[i];
    if (list.kind != JsonValue::Kind::Array)
      return refuse(dns_error_prefix(list) + "expected a list of networks");
    for (const JsonValue& entry : list.items) {
      TRY(check_dns_keys(entry, {"network_mode", "network_name", "dns"}));
      const auto network = dns_network_of(entry, all->keys[i] == "docker");
      TRY(network);
      const auto settings = dns_settings_of(entry);
      TRY(settings);
      if (!parsed.entries_.emplace(*network, *settings).second)
        return refuse(dns_error_prefix(entry) +
                      "an earlier entry is for the same network; remove one of them");
    }
  }
  return parsed;
}

const DefaultDns::Settings* DefaultDns::find(Mode mode, const std::string& network) const {
  auto found = entries_.find({mode, network});
  if (found == entries_.end()) found = entries_.find({mode, ""});
  return found == entries_.end() ? nullptr : &found->second;
}

}  // namespace meseta
