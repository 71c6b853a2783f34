#include "services/network/name_settings.hpp"

#include <algorithm>
#include <string>

#include "services/network/ip_range.hpp"

namespace meseta::services {

namespace {

bool is_resolver_word(std::string_view text, std::string_view signs) {
  constexpr std::size_t kBytesMax = 253;  // The maximum length of a DNS name.
  return !text.empty() && text.size() <= kBytesMax && std::ranges::all_of(text, [&](char c) {
    return ('0' <= c && c <= '9') || ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') ||
           signs.find(c) != std::string_view::npos;
  });
}

bool is_ipv4_address(std::string_view text) { return text == "0.0.0.0" || parse_ip(text) != 0; }

// Counts the 16-bit groups in a part of an IPv6 address that contains no `::`. Returns nothing if
// the part is malformed. If `is_last` is true, the part may end in an IPv4 address, which counts as
// two groups.
std::optional<std::size_t> count_ipv6_groups(std::string_view text, bool is_last) {
  constexpr std::size_t kDigitsMax = 4;
  if (text.empty()) return 0;
  for (std::size_t groups = 1;; ++groups) {
    const std::string_view group = text.substr(0, text.find(':'));
    if (is_last && is_ipv4_address(text)) return groups + 1;
    if (group.empty() || group.size() > kDigitsMax ||
        group.find_first_not_of("0123456789abcdefABCDEF") != std::string_view::npos)
      return std::nullopt;
    if (group.size() == text.size()) return groups;
    text.remove_prefix(group.size() + 1);
  }
}

}  // namespace

bool is_ip_address(std::string_view text) {
  constexpr std::size_t kGroups = 8;
  const std::size_t gap = text.find("::");
  if (gap == std::string_view::npos)
    return is_ipv4_address(text) || count_ipv6_groups(text, true) == kGroups;
  const auto before = count_ipv6_groups(text.substr(0, gap), false);
  const auto after = count_ipv6_groups(text.substr(gap + 2), true);
  return before && after && *before + *after < kGroups;
}

bool is_host_name(std::string_view text) { return is_resolver_word(text, "-._"); }

bool is_resolver_option(std::string_view text) { return is_resolver_word(text, "-_:"); }

std::optional<ContainerSettings::Pair> parse_extra_host(std::string_view text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) return std::nullopt;
  const std::string_view name = text.substr(0, equals);
  std::string_view address = text.substr(equals + 1);
  if (address.starts_with('[') && address.ends_with(']'))
    address = address.substr(1, address.size() - 2);
  if (!is_host_name(name) || (address != kHostGateway && !is_ip_address(address)))
    return std::nullopt;
  return ContainerSettings::Pair{std::string(name), std::string(address)};
}

}  // namespace meseta::services
