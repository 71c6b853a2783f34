// A Pid is the name and the address of a process of the v0 protocol: `master@10.0.0.1:5050`.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

struct Pid {
  std::string id;
  std::uint32_t ip = 0;  // The IPv4 address, in host byte order.
  std::uint16_t port = 0;

  // Parses ID@HOST:PORT. The id of the result is safe to use in an HTTP header. A host name is not
  // resolved, but replaced by `ip_of_names`. If `ip_of_names` is 0, a host name is an error.
  [[nodiscard]] static Result<Pid> parse(std::string_view text, std::uint32_t ip_of_names = 0);
  [[nodiscard]] std::string str() const;
  [[nodiscard]] std::string address() const;  // Returns IP:PORT.
  auto operator<=>(const Pid&) const = default;
};

// These functions represent IPv4 addresses as integers in host byte order.
[[nodiscard]] std::optional<std::uint32_t> parse_ipv4(std::string_view text);
[[nodiscard]] std::string ipv4_text(std::uint32_t ip);
[[nodiscard]] constexpr bool is_loopback_ipv4(std::uint32_t ip) { return ip >> 24U == 127; }

}  // namespace meseta
