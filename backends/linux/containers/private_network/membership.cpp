#include "backends/linux/containers/private_network/membership.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <sstream>

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/resolver_lines.hpp"
#include "backends/linux/containers/private_network/hosts_file.hpp"
#include "backends/linux/containers/private_network/router.hpp"
#include "backends/linux/containers/private_network/visible_names.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "text/page_values.hpp"

namespace meseta::private_network {

namespace {

constexpr const char* kMembershipFile = "/membership";
constexpr const char* kExtraHostsFile = "/extra_hosts";
// This file holds the task's own lines for resolv.conf.
constexpr const char* kResolverLinesFile = "/resolver_lines";
// This file holds a copy of the resolv.conf that the agent last wrote.
constexpr const char* kWrittenResolverFile = "/resolver";
constexpr const char* kInnerLink = "eth0";

std::string outer_link(Ip address) { return "i" + std::to_string(address); }

// Returns the MAC address for one end of an instance's veth pair, derived from the instance's IP
// address. Known addresses allow permanent neighbour entries, so the size of the ARP table does not
// limit the number of instances on a machine.
netlink::Mac mac_of_end(Ip address, bool in_router) {
  netlink::Mac mac{2, in_router ? std::uint8_t{1} : std::uint8_t{0}};
  for (std::size_t i = 2; i < mac.size(); ++i)
    mac.at(i) = static_cast<std::uint8_t>(address >> 8 * (mac.size() - 1 - i));
  return mac;
}

}  // namespace

std::optional<Membership> Membership::read(const std::string& folder) {
  std::istringstream words(read_file(folder + kMembershipFile).value_or(""));
  Membership membership;
  words >> membership.router >> membership.space >> membership.hostname >> membership.address >>
      membership.gateway >> membership.mtu;
  return words ? std::optional(membership) : std::nullopt;
}

Result<void> Membership::store(const ContainerPlan::Network& network, const std::string& resolver,
                               const std::vector<std::string>& names) const {
  const std::string& folder = network.folder;
  std::string extra_hosts;
  for (const std::string& line : network.extra_hosts) extra_hosts += line + "\n";
  const std::string written_resolver = with_resolver_lines(resolver, network.resolver);
  // These two files are not synced to disk, because no container survives a crash of its machine.
  std::ofstream(folder + kResolverLinesFile) << join_texts(network.resolver, "\n");
  std::ofstream(folder + kWrittenResolverFile) << written_resolver;
  for (const auto& [name, text] : {std::pair{"/hostname", hostname + "\n"},
                                   {"/resolv.conf", written_resolver},
                                   {kExtraHostsFile, extra_hosts}}) {
    TRY(write_durably(folder + name, text));
    chmod((folder + name).c_str(), 0644);
  }
  const Result<bool> written = update_names(folder, names);
  TRY(written);
  if (!*written) return refuse("write " + folder + "/hosts: its file system is full");
  TRY(confine_hosts_file(folder + "/hosts"));
  std::ostringstream words;
  words << router << ' ' << space << ' ' << hostname << ' ' << address << ' ' << gateway << ' '
        << mtu << '\n';
  return write_durably(folder + kMembershipFile, words.str());
}

// The container's own lines take precedence over the names of services. Programs listen on the
// address of their hostname, so a hostname such as `db-0` must resolve only to the container's own
// address. As in Docker, `extra_hosts` also take precedence.
Result<bool> Membership::update_names(const std::string& folder,
                                      const std::vector<std::string>& names) const {
  const std::size_t dot = hostname.find('.');
  std::vector<std::string> lines{
      "127.0.0.1 localhost", "::1 localhost ip6-localhost ip6-loopback",
      services::ip_text(address) + " " + hostname + " " +
          (dot == std::string::npos ? hostname + "." + space : hostname.substr(0, dot))};
  std::istringstream extra_hosts(read_file(folder + kExtraHostsFile).value_or(""));
  for (std::string line; std::getline(extra_hosts, line);) lines.push_back(line);
  return update_hosts_file(folder + "/hosts", with_other_names(std::move(lines), names));
}

// The file is written in place, because it is mounted in the container. It is opened with
// O_NONBLOCK, so that a lease held by the container cannot block the agent.
void Membership::update_resolver(const std::string& folder, const std::string& resolver) {
  const auto before = read_file(folder + kWrittenResolverFile);
  std::vector<std::string> lines;
  std::istringstream own(read_file(folder + kResolverLinesFile).value_or(""));
  for (std::string line; std::getline(own, line);) lines.push_back(line);
  const std::string text = with_resolver_lines(resolver, lines);
  if (!before || *before == text) return;
  const Descriptor file(open((folder + "/resolv.conf").c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC));
  std::string present(before->size() + 1, '\0');
  present.resize(static_cast<std::size_t>(
      std::max<ssize_t>(0, pread(file.get(), present.data(), present.size(), 0))));
  if (present == *before && pwrite(file.get(), text.data(), text.size(), 0) == std::ssize(text) &&
      ftruncate(file.get(), std::ssize(text)) == 0)
    std::ofstream(folder + kWrittenResolverFile) << text;
}

Result<void> Membership::connect(const std::string& folder) const {
  const auto container = NetworkNamespace::open(NetworkFolder(folder).namespace_path());
  TRY(container);
  auto inner = container->run([] { return netlink::Socket::open(); });
  TRY(inner);
  const auto routes = netlink::routes(*inner);
  TRY(routes);
  if (std::ranges::count(*routes, gateway, &netlink::Route::gateway) > 0) return {};
  auto outer = NetworkNamespace::open(router).and_then([](const NetworkNamespace& netns) {
    return netns.run([] { return netlink::Socket::open(); });
  });
  TRY(outer);
  // Remove the link that an agent may have left if it was killed while connecting the container.
  TRY(remove_link_named(*inner, kInnerLink));
  TRY(netlink::add_veth(*outer, {outer_link(address), kInnerLink, container->descriptor()}));
  const auto router_end = netlink::get_link(*outer, outer_link(address));
  TRY(router_end);
  const auto own = netlink::get_link(*inner, kInnerLink);
  TRY(own);
  const auto loopback = netlink::get_link(*inner, "lo");
  TRY(loopback);
  const netlink::Mac their_mac = mac_of_end(address, true);
  const netlink::Mac own_mac = mac_of_end(address, false);
  TRY(netlink::change_link(*outer, *router_end, {.mac = their_mac, .mtu = mtu, .up = true}));
  TRY(netlink::change_link(*inner, *own, {.mac = own_mac, .mtu = mtu, .up = true}));
  TRY(netlink::change_link(*inner, *loopback, {.up = true}));
  TRY(netlink::add_route(*outer, {.to = {address}, .link = router_end->index}));
  TRY(netlink::add_neighbour(*outer, *router_end, {address, own_mac}));
  TRY(netlink::add_address(*inner, *own, {address}));
  TRY(netlink::add_neighbour(*inner, *own, {gateway, their_mac}));
  return netlink::add_route(*inner, {.to = {0, 0}, .link = own->index, .gateway = gateway});
}

// The veth pair is removed through the container's end. The router's end is named after the
// address, so it may belong to another container if this container's connection was refused.
Result<void> Membership::disconnect(const std::string& folder) {
  if (!read(folder)) return {};
  auto inner = NetworkNamespace::open(NetworkFolder(folder).namespace_path())
                   .and_then([](const NetworkNamespace& netns) {
                     return netns.run([] { return netlink::Socket::open(); });
                   });
  return inner ? remove_link_named(*inner, kInnerLink) : Result<void>();
}

}  // namespace meseta::private_network
