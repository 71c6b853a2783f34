#include "backends/linux/io/net/address.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "backends/linux/io/net/socket_file.hpp"

namespace meseta {

namespace {

constexpr std::size_t kHostMax = 253;  // The maximum length of a host name in bytes (RFC 1035).

bool is_host(std::string_view text) {
  constexpr std::string_view kUrlDelimiters = "/@?#,\\";
  return !text.empty() && text.size() <= kHostMax &&
         std::all_of(text.begin(), text.end(), [&](char c) {
           return ' ' < c && c < '\x7f' && kUrlDelimiters.find(c) == std::string_view::npos;
         });
}

}  // namespace

bool is_address(std::string_view text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos || !is_host(text.substr(0, colon))) return false;
  std::uint16_t port = 0;
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + colon + 1, end, port);
  return read.ec == std::errc() && read.ptr == end && port != 0;
}

std::string socket_path(std::string_view address) {
  constexpr std::string_view kScheme = "unix://";
  if (!address.starts_with(kScheme)) return {};
  address.remove_prefix(kScheme.size());
  return is_socket_path(address) ? std::string(address) : "";
}

std::string host_header(const std::string& address) {
  return socket_path(address).empty() ? address : "localhost";
}

Result<std::vector<std::string>> parse_addresses(std::string_view text) {
  std::vector<std::string> addresses;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(',', begin), text.size());
    const std::string_view address = text.substr(begin, end - begin);
    if (!is_address(address) && socket_path(address).empty()) {
      return refuse(
          "'" + std::string(address) +
          "': expected HOST:PORT with a port of at most 65535, or unix://PATH of at most " +
          std::to_string(kSocketPathMax) + " bytes");
    }
    if (addresses.size() == kAddressesMax) {
      return refuse("too many addresses: expected at most " + std::to_string(kAddressesMax));
    }
    addresses.emplace_back(address);
    begin = end + 1;
  }
  return addresses;
}

}  // namespace meseta
