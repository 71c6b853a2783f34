// Qdiscs and their classes are the queues of a link, in which packets wait until they are sent.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::netlink {

// Names a qdisc or a class. What tc(8) shows as `1:2` is 0x1'0002.
using Handle = std::uint32_t;
inline constexpr Handle kRoot = 0xffff'ffff;
inline constexpr Handle kIngress = 0xffff'fff1;

struct Qdisc {
  std::string kind;  // Such as `htb`, `bfifo` or `fq_codel`.
  Handle parent = kRoot;
  Handle handle = 0;
  std::uint32_t default_class = 0;  // Of `htb`: the lower half of the class's handle.
  std::uint32_t bytes_max = 0;      // Of `bfifo`.
  friend bool operator==(const Qdisc&, const Qdisc&) = default;
};

struct QdiscState {
  Qdisc qdisc;
  std::uint64_t bytes = 0;
  std::uint64_t packets = 0;
  std::uint64_t drops = 0;
  std::uint64_t overlimits = 0;
  std::uint64_t requeues = 0;
  std::uint64_t waiting_bytes = 0;
  std::uint64_t waiting_packets = 0;
};

[[nodiscard]] Result<std::optional<QdiscState>> find_qdisc(Socket& socket, const Link& link,
                                                           Handle parent);
// Adds the qdisc, or changes its options. The kernel cannot change those of `htb`.
[[nodiscard]] Result<void> set_qdisc(Socket& socket, const Link& link, const Qdisc& qdisc);
// Removes all below it, too.
[[nodiscard]] Result<void> remove_qdisc(Socket& socket, const Link& link, Handle parent);
// Lets the link have filters. Does nothing if it has the qdisc `ingress` or `clsact`.
[[nodiscard]] Result<void> add_ingress(Socket& socket, const Link& link);

// A class directly below a qdisc `htb`.
struct HtbClass {
  Handle handle = 0;
  std::uint64_t rate = 0;   // Bytes per second.
  std::uint32_t burst = 0;  // Bytes. The kernel stores a time, so it is read back rounded.
};
[[nodiscard]] Result<std::optional<HtbClass>> find_class(Socket& socket, const Link& link,
                                                         Handle handle);
// Adds the class, or changes it without losing packets.
[[nodiscard]] Result<void> set_class(Socket& socket, const Link& link, const HtbClass& wanted);

}  // namespace meseta::netlink
