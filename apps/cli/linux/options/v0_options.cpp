// This file defines the flags for the v0 protocol and for libmesos, the library that JVM frameworks
// use.
#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <filesystem>
#include <system_error>

#include "backends/linux/daemon/libprocess/pid.hpp"
#include "cli/flags/init_path.hpp"
#include "cli/linux/options/option_flags.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kV0Group = "The v0 protocol";
constexpr std::size_t kV0NetworksMax = 256;

// Parses an IPv4 address or a network such as 10.1.0.0/16. An address with nonzero bits after the
// prefix is rejected, because the network would be larger than it appears.
std::optional<V0Options::Network> parse_v0_network(const std::string& text) {
  const std::size_t slash = text.find('/');
  const auto ip = parse_ipv4(text.substr(0, slash));
  const auto prefix =
      parse_number("", slash == std::string::npos ? "32" : text.substr(slash + 1), 0, 32);
  if (!ip || !prefix || (*ip & (std::uint64_t{UINT32_MAX} >> *prefix)) != 0) return std::nullopt;
  return V0Options::Network{.ip = *ip, .prefix = static_cast<std::uint8_t>(*prefix)};
}

Result<void> read_v0_networks(const std::string& text, Daemon::Options& to) {
  if (text == "none") return {};
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::string one = text.substr(begin, text.find(',', begin) - begin);
    const auto network = parse_v0_network(boost::trim_copy(one));
    if (!network) {
      return invalid_value("--v0-networks", one,
                           "an IPv4 address, or a network such as 10.1.0.0/16");
    }
    if (to.v0.claimable.size() == kV0NetworksMax) {
      return refuse("--v0-networks: expected at most 256 networks");
    }
    to.v0.claimable.push_back(*network);
    begin += one.size() + 1;
  }
  return {};
}

Result<void> read_java_library(const std::string& text, Daemon::Options& to) {
  to.java_library.clear();
  if (text == "none") return {};
  std::error_code error;
  if (!std::filesystem::is_regular_file(text, error)) {
    return invalid_value("--java-library", text, "a file that exists, or none");
  }
  // Store an absolute path, because tasks run in other working directories.
  to.java_library = std::filesystem::absolute(text, error);
  return {};
}

bool& v0_enabled(Daemon::Options& o) { return o.v0.enabled; }
std::uint32_t& v0_connections(Daemon::Options& o) { return o.v0.connections_max; }
std::uint32_t& v0_address_connections(Daemon::Options& o) { return o.v0.address_connections_max; }
std::int64_t& v0_queue(Daemon::Options& o) { return o.v0.queue_bytes_max; }
std::int64_t& v0_queues(Daemon::Options& o) { return o.v0.queues_bytes_max; }
Duration& v0_connect_time(Daemon::Options& o) { return o.v0.connect_timeout; }
Duration& v0_authentication_time(Daemon::Options& o) { return o.v0.authentication_timeout; }

}  // namespace

OptionFlags v0_options() {
  constexpr Range kQueueBytes{1U << 10U, std::uint64_t{16} << 30U};
  return in_group(
      kV0Group,
      {
          bool_flag("v0-api",
                    "Serve schedulers and executors that use the Mesos v0 protocol. The daemon "
                    "then connects to the addresses that they claim.",
                    v0_enabled),
          parsed_flag({.name = "v0-networks",
                       .value = "CIDR,...",
                       .help = "Networks in which a v0 driver can claim an address other than the "
                               "one it connects from, for example behind NAT.",
                       .standard = "none"},
                      read_v0_networks, show_nothing),
          count_flag("v0-connections-max",
                     "Maximum number of connections to v0 drivers, capped at a quarter of the "
                     "daemon's open file limit.",
                     v0_connections, {1, 1'000'000}),
          count_flag("v0-address-connections-max",
                     "Maximum number of connections to the v0 drivers at one IP address.",
                     v0_address_connections, {1, 1'000'000}),
          bytes_flag("v0-queue-size-max",
                     "Maximum size of the unsent messages for one v0 driver. Above it, the driver "
                     "is disconnected.",
                     v0_queue, kQueueBytes),
          bytes_flag("v0-queue-total-max",
                     "Maximum size of the unsent messages for all v0 drivers. Above it, the driver "
                     "with the longest queue is disconnected.",
                     v0_queues, kQueueBytes),
          duration_flag("v0-connect-timeout",
                        "Timeout for connecting to a v0 driver, and for sending the last messages "
                        "before a connection closes.",
                        v0_connect_time, {milliseconds(1), minutes(10)}),
      });
}

OptionFlags master_v0_options() {
  return in_group(kV0Group, {duration_flag("authentication-v0-timeout",
                                           "Time for a v0 scheduler to authenticate with CRAM-MD5.",
                                           v0_authentication_time, {milliseconds(1), days(1)})});
}

OptionFlag java_library_option() {
  return parsed_flag({.name = "java-library",
                      .value = "FILE",
                      .help = "Path of the libmesos.so to set in MESOS_NATIVE_JAVA_LIBRARY for "
                              "tasks without an image, or none.",
                      .standard = "Meseta's own library, if it is installed"},
                     read_java_library, [](const Daemon::Options& o) { return o.java_library; });
}

std::string shipped_java_library() {
  const std::filesystem::path programs = std::filesystem::path(path_of_init()).parent_path();
  // The first folder is the location in a build tree, and the second is the location in an
  // installation.
  for (const char* const folder : {"libmesos/lib", "../lib/meseta/libmesos"}) {
    const std::filesystem::path file = (programs / folder / "libmesos.so").lexically_normal();
    if (access(file.c_str(), R_OK) == 0) return file;
  }
  return {};
}

}  // namespace meseta::cli
