#include "backends/linux/daemon/libprocess/pid.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>

namespace meseta {

namespace {

// The maximum length in bytes of the id of a pid, and of its host.
constexpr std::size_t kPidPartMax = 255;

// Returns true if `text` is valid as the id or host of a pid. An id becomes a segment of a URL
// path, so it must not be able to refer to another path, as `..` or `/` would.
bool is_pid_part(std::string_view text) {
  const auto is_plain = [](char c) {
    return ('a' <= c && c <= 'z') || ('0' <= c && c <= '9') || ('A' <= c && c <= 'Z') ||
           std::string_view("()-_.~").find(c) != std::string_view::npos;
  };
  return !text.empty() && text.size() <= kPidPartMax && !text.starts_with('.') &&
         std::all_of(text.begin(), text.end(), is_plain);
}

}  // namespace

Result<Pid> Pid::parse(std::string_view text, std::uint32_t ip_of_names) {
  const std::size_t at = text.find('@');
  const std::size_t colon = text.find(':', at);
  if (colon == std::string_view::npos) return refuse("expected a pid of the form ID@IP:PORT");
  if (!is_pid_part(text.substr(0, at))) {
    return refuse(
        "invalid id in the pid: expected 1 to 255 letters, digits and ()-_.~, not starting with a "
        "dot");
  }
  Pid pid{.id = std::string(text.substr(0, at)), .ip = ip_of_names};
  const std::string_view host = text.substr(at + 1, colon - at - 1);
  if (const auto ip = parse_ipv4(host)) {
    pid.ip = *ip;
  } else if (ip_of_names == 0 || !is_pid_part(host) ||
             host.find_first_not_of("0123456789.") == std::string_view::npos) {
    return refuse("invalid host in the pid: expected an IPv4 address");
  }
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + colon + 1, end, pid.port);
  if (read.ec != std::errc() || read.ptr != end || pid.port == 0) {
    return refuse("invalid port in the pid: expected a number from 1 to 65535");
  }
  return pid;
}

std::string Pid::str() const { return id + "@" + address(); }

std::string Pid::address() const { return ipv4_text(ip) + ":" + std::to_string(port); }

std::optional<std::uint32_t> parse_ipv4(std::string_view text) {
  in_addr address{};
  if (text.size() >= INET_ADDRSTRLEN || text.find('\0') != std::string_view::npos ||
      inet_pton(AF_INET, std::string(text).c_str(), &address) != 1) {
    return std::nullopt;
  }
  return ntohl(address.s_addr);
}

std::string ipv4_text(std::uint32_t ip) {
  std::string text = std::to_string(ip >> 24U);
  for (const unsigned shift : {16U, 8U, 0U}) text += "." + std::to_string((ip >> shift) & 0xffU);
  return text;
}

}  // namespace meseta
