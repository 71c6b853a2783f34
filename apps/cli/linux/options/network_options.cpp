// This file defines the flags for a daemon's network address. A flag has the same name as in Mesos
// if it has the same meaning.
#include <arpa/inet.h>

#include <algorithm>

#include "backends/linux/io/net/socket_file.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

// The maximum length of a hostname in bytes, from RFC 1035.
constexpr std::size_t kHostnameMax = 253;

Result<void> read_port(const std::string& text, Daemon::Options& to) {
  const auto port = parse_number("--port", text, 0, UINT16_MAX);
  TRY(port);
  to.port = static_cast<std::uint16_t>(*port);
  return {};
}

Result<void> read_ip(const std::string& text, Daemon::Options& to) {
  in_addr address{};
  if (inet_pton(AF_INET, text.c_str(), &address) != 1) {
    return invalid_value("--ip", text, "an IPv4 address such as 127.0.0.1");
  }
  to.ip = text;
  return {};
}

Result<void> read_advertised_ip(const std::string& text, Daemon::Options& to) {
  in_addr address{};
  if (inet_pton(AF_INET, text.c_str(), &address) != 1 || address.s_addr == INADDR_ANY) {
    return invalid_value("--advertise-ip", text, "an IPv4 address that others can connect to");
  }
  to.advertise_ip = text;
  return {};
}

Result<void> read_advertised_port(const std::string& text, Daemon::Options& to) {
  const auto port = parse_number("--advertise-port", text, 1, UINT16_MAX);
  TRY(port);
  to.advertise_port = static_cast<std::uint16_t>(*port);
  return {};
}

std::string show_advertised_port(const Daemon::Options& options) {
  return options.advertise_port == 0 ? "" : std::to_string(options.advertise_port);
}

Result<void> read_hostname(const std::string& text, Daemon::Options& to) {
  const bool good = std::none_of(text.begin(), text.end(),
                                 [](char c) { return c <= ' ' || c == '\x7f' || c == '/'; });
  if (text.empty() || text.size() > kHostnameMax || !good) {
    return invalid_value("--hostname", text,
                         "1 to 253 bytes without spaces, control characters or '/'");
  }
  to.hostname = text;
  return {};
}

Result<void> read_socket_file(const std::string& text, Daemon::Options& to) {
  if (!is_socket_path(text)) {
    return invalid_value(
        "--domain-socket-location", text,
        "an absolute path of at most " + std::to_string(kSocketPathMax) + " bytes");
  }
  to.socket_file = text;
  return {};
}

std::uint32_t& connections_max(Daemon::Options& o) { return o.connections_max; }

}  // namespace

OptionFlags network_options() {
  return in_group(
      "Network",
      {
          parsed_flag({.name = "port",
                       .value = "N",
                       .help = "Port to listen on. 0 selects a free port.",
                       .range = "0 to 65535"},
                      read_port, [](const Daemon::Options& o) { return std::to_string(o.port); }),
          parsed_flag({.name = "ip", .value = "ADDRESS", .help = "IPv4 address to listen on."},
                      read_ip, [](const Daemon::Options& o) { return o.ip; }),
          parsed_flag({.name = "advertise-ip",
                       .value = "ADDRESS",
                       .help = "IPv4 address at which others reach this daemon, behind NAT or a "
                               "proxy. It is also the default for --hostname.",
                       .standard = "the value of --ip"},
                      read_advertised_ip, [](const Daemon::Options& o) { return o.advertise_ip; }),
          parsed_flag({.name = "advertise-port",
                       .value = "N",
                       .help = "Port at which others reach this daemon, behind NAT or a proxy.",
                       .range = "1 to 65535",
                       .standard = "the value of --port"},
                      read_advertised_port, show_advertised_port),
          parsed_flag(
              {.name = "hostname",
               .value = "NAME",
               .help = "Name that this daemon reports to clients and other daemons.",
               .standard = "the machine's hostname; for a master its --ip, unless that is 0.0.0.0"},
              read_hostname, [](const Daemon::Options& o) { return o.hostname; }),
          parsed_flag({.name = "domain-socket-location",
                       .value = "FILE",
                       .help = "Additional Unix socket to listen on. Only the user that runs the "
                               "daemon, and root, can connect to it.",
                       .standard = "none"},
                      read_socket_file, [](const Daemon::Options& o) { return o.socket_file; }),
          count_flag("max-connections",
                     "Maximum number of open connections, subject to the open file limit. Above "
                     "this number, an idle connection is closed. A master with this many agents "
                     "and frameworks refuses more, but still serves operators.",
                     connections_max, {1, 1'000'000}),
      });
}

}  // namespace meseta::cli
