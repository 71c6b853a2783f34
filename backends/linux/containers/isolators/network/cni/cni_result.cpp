#include "backends/linux/containers/isolators/network/cni/cni_result.hpp"

#include <arpa/inet.h>

#include <span>

#include "backends/linux/containers/isolators/network/cni/cni_config.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::span<const JsonValue> list_field(const JsonValue& object, std::string_view name) {
  const JsonValue* const list = object.find(name);
  return list == nullptr ? std::span<const JsonValue>() : std::span(list->items);
}

Result<void> add_cni_address(const std::string& with_prefix, CniResult& to) {
  const std::string address = with_prefix.substr(0, with_prefix.find('/'));
  const int family = address.find(':') == std::string::npos ? AF_INET : AF_INET6;
  in6_addr bytes{};
  if (inet_pton(family, address.c_str(), &bytes) != 1) return refuse("malformed IP address");
  to.addresses.push_back(address);
  return {};
}

std::string resolver_text(const JsonValue& dns) {
  std::string text;
  for (const JsonValue& server : list_field(dns, "nameservers")) {
    text += "nameserver " + server.text + "\n";
  }
  if (text.empty()) return text;
  if (const std::string domain = string_field(dns, "domain"); !domain.empty()) {
    text += "domain " + domain + "\n";
  }
  for (const char* const keyword : {"search", "options"}) {
    std::string words;
    for (const JsonValue& word : list_field(dns, keyword)) words += " " + word.text;
    if (!words.empty()) text += keyword + words + "\n";
  }
  return text;
}

}  // namespace

Result<CniResult> CniResult::parse(std::string_view json) {
  const auto root = parse_json(json);
  TRY(root);
  if (root->kind != JsonValue::Kind::Object) return refuse("expected a JSON object");
  CniResult result;
  for (const JsonValue& ip : list_field(*root, "ips")) {
    TRY(add_cni_address(string_field(ip, "address"), result));
  }
  // CNI versions before 0.3.0 have these fields instead of `ips`.
  for (const char* const family : {"ip4", "ip6"}) {
    const JsonValue* const ip = root->find(family);
    if (ip == nullptr || ip->kind == JsonValue::Kind::Null) continue;
    TRY(add_cni_address(string_field(*ip, "ip"), result));
  }
  if (const JsonValue* const dns = root->find("dns")) result.resolver = resolver_text(*dns);
  return result;
}

}  // namespace meseta
