#include "backends/linux/containers/netlink/tcp_sockets.hpp"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <netlink/idiag/msg.h>

#include "backends/linux/containers/netlink/libnl.hpp"
#include "backends/linux/containers/netlink/socket.hpp"
#include "engine/base/try.hpp"

namespace meseta::netlink {

Result<std::vector<TcpSocket>> tcp_sockets(TcpSocket::State state) {
  auto socket = Socket::open(Socket::Family::Diagnostics);
  TRY(socket);
  std::vector<TcpSocket> all;
  const auto add = [&](nl_msg* message) {
    idiagnl_msg* parsed = nullptr;
    if (idiagnl_msg_parse(nlmsg_hdr(message), &parsed) < 0) return;
    const auto entry = own(parsed);
    all.push_back({.port = ntohs(idiagnl_msg_get_sport(entry.get())),
                   .inode = idiagnl_msg_get_inode(entry.get()),
                   .round_trip_us = idiagnl_msg_get_tcpinfo(entry.get()).tcpi_rtt});
  };
  // This older form of the request returns both IPv4 and IPv6 sockets in one pass over the kernel's
  // table.
  const inet_diag_req wanted{.idiag_ext = 1U << (INET_DIAG_INFO - 1),
                             .idiag_states = 1U << static_cast<unsigned>(state)};
  return socket
      ->send({.what = "list TCP sockets",
              .build = query(TCPDIAG_GETSOCK, NLM_F_DUMP, wanted),
              .read = add})
      .transform([&] { return std::move(all); });
}

}  // namespace meseta::netlink
