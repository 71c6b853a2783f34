// These functions manage qdiscs and their classes, which are the queues in which a link's packets
// wait to be sent.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::netlink {

// A Handle identifies a qdisc or a class. For example, the handle that tc(8) shows as `1:2` is
// 0x1'0002.
using Handle = std::uint32_t;
inline constexpr Handle kRoot = 0xffff'ffff;
inline constexpr Handle kIngress = 0xffff'fff1;

struct Qdisc {
  std::string kind;  // The kind of qdisc, such as `htb`, `bfifo` or `fq_codel`.
  Handle parent = kRoot;
  Handle handle = 0;
  // For `htb`, the lower 16 bits of the handle of the default class.
  std::uint32_t default_class = 0;
  std::uint32_t bytes_max = 0;  // For `bfifo`, the capacity of the queue in bytes.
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
// Adds `qdisc` to `link`, or changes its options if it exists. The kernel cannot change the options
// of an `htb` qdisc.
[[nodiscard]] Result<void> set_qdisc(Socket& socket, const Link& link, const Qdisc& qdisc);
// Removes the qdisc at `parent`, together with all classes and qdiscs below it.
[[nodiscard]] Result<void> remove_qdisc(Socket& socket, const Link& link, Handle parent);
// Adds the `ingress` qdisc, which a link needs in order to have filters. Does nothing if the link
// already has an `ingress` or `clsact` qdisc.
[[nodiscard]] Result<void> add_ingress(Socket& socket, const Link& link);

// An HtbClass is a traffic class directly below an `htb` qdisc.
struct HtbClass {
  Handle handle = 0;
  std::uint64_t rate = 0;  // The rate limit in bytes per second.
  // The burst size in bytes. The kernel stores it as a time, so the value that is read back is
  // rounded.
  std::uint32_t burst = 0;
};
[[nodiscard]] Result<std::optional<HtbClass>> find_class(Socket& socket, const Link& link,
                                                         Handle handle);
// Adds the class `wanted`, or changes the existing class without losing packets.
[[nodiscard]] Result<void> set_class(Socket& socket, const Link& link, const HtbClass& wanted);

}  // namespace meseta::netlink
