// A Pid is the name and the address of a process of the v0 protocol: `master@10.0.0.1:5050`.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

struct Pid {
  std::string id;
  std::uint32_t ip = 0;  // In the byte order of this computer.
  std::uint16_t port = 0;

  // The id of the result is safe in a header. Host names are not resolved.
  [[nodiscard]] static Result<Pid> parse(std::string_view text);
  [[nodiscard]] std::string str() const;
  auto operator<=>(const Pid&) const = default;
};

}  // namespace meseta
