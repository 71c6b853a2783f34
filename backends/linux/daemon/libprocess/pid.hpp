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
  std::uint32_t ip = 0;  // In the byte order of this computer.
  std::uint16_t port = 0;

  // The id of the result is safe in a header. A host name is not resolved: it stands for
  // `ip_of_names`, and is refused without that.
  [[nodiscard]] static Result<Pid> parse(std::string_view text, std::uint32_t ip_of_names = 0);
  [[nodiscard]] std::string str() const;
  [[nodiscard]] std::string address() const;  // IP:PORT
  auto operator<=>(const Pid&) const = default;
};

// Addresses are in the byte order of this computer.
[[nodiscard]] std::optional<std::uint32_t> parse_ipv4(std::string_view text);
[[nodiscard]] std::string ipv4_text(std::uint32_t ip);
[[nodiscard]] constexpr bool is_loopback_ipv4(std::uint32_t ip) { return ip >> 24U == 127; }

}  // namespace meseta
