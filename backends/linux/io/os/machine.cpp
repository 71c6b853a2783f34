#include "backends/linux/io/os/machine.hpp"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <sys/resource.h>
#include <sys/statvfs.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <thread>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

namespace {

constexpr std::uint64_t kMegabyte = 1U << 20U;
constexpr std::uint64_t kPortMin = 31'000;
constexpr std::uint64_t kPorts = 1'000;

// Returns the megabytes that agents may use: `megabytes` minus the system's `reserve`, but at least
// half of `megabytes`.
std::uint64_t usable_megabytes(std::uint64_t megabytes, std::uint64_t reserve) {
  return megabytes > 2 * reserve ? megabytes - reserve : megabytes / 2;
}

Resource whole_resource(KnownName name, std::uint64_t amount) {
  return Resource::of(name, Quantity::whole(static_cast<std::int64_t>(amount)));
}

}  // namespace

Resources machine_resources(const std::string& work, std::uint32_t agents) {
  struct sysinfo memory {};
  sysinfo(&memory);
  struct statvfs disk {};
  statvfs(work.c_str(), &disk);
  const std::uint64_t mem = memory.totalram * memory.mem_unit / kMegabyte;
  const std::uint64_t free = disk.f_bavail * disk.f_frsize / kMegabyte;
  const std::uint64_t cpus = std::max(1U, std::thread::hardware_concurrency());

  Resources resources(
      Resource::of(KnownName::Cpus, Quantity{static_cast<std::int64_t>(cpus * 1'000 / agents)}));
  resources.add(whole_resource(KnownName::Mem, usable_megabytes(mem, 1'024) / agents));
  resources.add(whole_resource(KnownName::Disk, usable_megabytes(free, 5 * 1'024) / agents));
  resources.add(Resource::of(KnownName::Ports, Ranges({{kPortMin, kPortMin + kPorts}})));
  return resources;
}

std::string machine_hostname() {
  std::array<char, 256> name{};
  gethostname(name.data(), name.size() - 1);
  return name.data();
}

std::string reachable_ip(const std::string& ip) {
  ifaddrs* all = nullptr;
  if (ip != "0.0.0.0" || getifaddrs(&all) != 0) return ip;
  std::string found = "127.0.0.1";
  for (const ifaddrs* one = all; one != nullptr; one = one->ifa_next) {
    if (one->ifa_addr == nullptr || one->ifa_addr->sa_family != AF_INET) continue;
    if ((one->ifa_flags & IFF_UP) == 0 || (one->ifa_flags & IFF_LOOPBACK) != 0) continue;
    std::array<char, INET_ADDRSTRLEN> text{};
    const auto* const address = reinterpret_cast<const sockaddr_in*>(one->ifa_addr);
    inet_ntop(AF_INET, &address->sin_addr, text.data(), text.size());
    found = text.data();
    break;
  }
  freeifaddrs(all);
  return found;
}

std::vector<std::uint32_t> machine_ips() {
  ifaddrs* all = nullptr;
  if (getifaddrs(&all) != 0) return {};
  std::vector<std::uint32_t> ips;
  for (const ifaddrs* one = all; one != nullptr; one = one->ifa_next) {
    if (one->ifa_addr == nullptr || one->ifa_addr->sa_family != AF_INET) continue;
    ips.push_back(ntohl(reinterpret_cast<const sockaddr_in*>(one->ifa_addr)->sin_addr.s_addr));
  }
  freeifaddrs(all);
  return ips;
}

bool is_own_ip(const std::string& ip) {
  const std::vector<std::uint32_t> own = machine_ips();
  return ip.starts_with("127.") || std::ranges::count(own, ntohl(inet_addr(ip.c_str()))) > 0;
}

std::string ip_towards(const std::string& host) {
  const addrinfo wanted{.ai_family = AF_INET, .ai_socktype = SOCK_DGRAM};
  addrinfo* found = nullptr;
  if (getaddrinfo(host.c_str(), "9", &wanted, &found) != 0) return "";
  const Descriptor probe(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  sockaddr_in own{};
  socklen_t size = sizeof own;
  const bool routed = connect(probe.get(), found->ai_addr, found->ai_addrlen) == 0 &&
                      getsockname(probe.get(), reinterpret_cast<sockaddr*>(&own), &size) == 0;
  freeaddrinfo(found);
  std::array<char, INET_ADDRSTRLEN> text{};
  return routed ? inet_ntop(AF_INET, &own.sin_addr, text.data(), text.size()) : "";
}

std::string full_hostname() {
  std::string name = machine_hostname();
  const addrinfo wanted{.ai_flags = AI_CANONNAME, .ai_socktype = SOCK_STREAM};
  addrinfo* found = nullptr;
  if (getaddrinfo(name.c_str(), nullptr, &wanted, &found) != 0) return name;
  if (found->ai_canonname != nullptr) name = found->ai_canonname;
  freeaddrinfo(found);
  return name;
}

void raise_file_limit() {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
}

std::size_t file_limit() {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  return files.rlim_cur;
}

}  // namespace meseta
