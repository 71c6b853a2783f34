// An IpRange is the range of addresses of the private network. It is divided like this:
//
//     first 256      the gateway of each instance, and the links between routers and machines
//     middle         services and instances
//     last 1/16      routers
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "services/task_parts.hpp"

namespace meseta::services {

[[nodiscard]] std::string ip_text(Ip ip);
// Parses an IPv4 address in dotted notation. Returns 0 if the text is not an address.
[[nodiscard]] Ip parse_ip(std::string_view text);

struct IpRange {
  static constexpr std::uint32_t kPrefixMin = 8;
  static constexpr std::uint32_t kPrefixMax = 20;
  static constexpr std::uint32_t kLinkAddresses = 256;
  static constexpr std::uint32_t kRouterBits = 4;

  Ip first = 0x0ad00000;  // 10.208.0.0
  std::uint32_t prefix = 12;

  // Parses a range in CIDR notation, such as `10.208.0.0/12`.
  [[nodiscard]] static Result<IpRange> parse(std::string_view text);
  [[nodiscard]] std::string text() const;

  [[nodiscard]] std::uint32_t size() const { return 1U << (32 - prefix); }
  [[nodiscard]] bool contains(Ip ip) const { return ip - first < size(); }
  [[nodiscard]] Ip gateway() const { return first + 1; }
  [[nodiscard]] IpRange routers() const {
    return {first + size() - (size() >> kRouterBits), prefix + kRouterBits};
  }

  friend bool operator==(const IpRange&, const IpRange&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.first, self.prefix);
  }
};

}  // namespace meseta::services
