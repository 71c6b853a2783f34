#include "backends/linux/containers/netlink/firewall_generation.hpp"

#include <arpa/inet.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>

#include <fstream>
#include <string>

#include "backends/linux/containers/netlink/libnl.hpp"
#include "backends/linux/containers/netlink/socket.hpp"

namespace meseta::netlink {

std::optional<std::uint32_t> firewall_generation() {
  std::ifstream legacy_tables("/proc/thread-self/net/ip_tables_names");
  for (std::string name; legacy_tables >> name;) {
    if (name == "filter") return std::nullopt;
  }
  auto socket = Socket::open(Socket::Family::Netfilter);
  if (!socket) return std::nullopt;
  std::optional<std::uint32_t> generation;
  const auto read = [&](nl_msg* message) {
    if (nlattr* const id = nlmsg_find_attr(nlmsg_hdr(message), sizeof(nfgenmsg), NFTA_GEN_ID))
      generation = ntohl(nla_get_u32(id));
  };
  constexpr int kType = NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETGEN;
  const Result<void> sent = socket->send(
      {.what = "get the nftables generation", .build = query(kType, 0, nfgenmsg{}), .read = read});
  return sent ? generation : std::nullopt;
}

}  // namespace meseta::netlink
