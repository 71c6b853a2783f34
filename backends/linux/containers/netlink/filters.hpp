// Filter is a u32 filter on the packets that a link receives: keys, and what a match does.
//
// Each priority has a root table for one protocol. Its filters can jump to other tables, in which
// one byte of the packet can choose among 256 buckets. The filters of a bucket are tried in the
// order of their nodes. If none of them takes the packet, it goes on after the jump.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::netlink {

enum class Protocol : std::uint16_t { Ip = 0x0800, Arp = 0x0806 };

struct FilterTable {
  std::uint16_t priority = 1;  // The lowest one is tried first.
  Protocol protocol = Protocol::Ip;
  std::uint32_t id = 0;  // 1 to 0x7ff; 0: the root table.
  friend auto operator<=>(const FilterTable&, const FilterTable&) = default;
};

struct FilterPlace {
  FilterTable table;
  std::uint32_t bucket = 0;
  std::uint32_t node = 1;  // 1 to 0xfff.
  friend auto operator<=>(const FilterPlace&, const FilterPlace&) = default;
};

struct Filter {
  // Some bits of a packet, in the four bytes at `offset` after the Ethernet header.
  struct Bits {
    int offset = 0;
    std::uint32_t mask = 0;
    friend auto operator<=>(const Bits&, const Bits&) = default;
  };
  struct Key {
    Bits bits;
    std::uint32_t value = 0;
    friend auto operator<=>(const Key&, const Key&) = default;
  };
  enum class Action : std::uint8_t {
    Pass,      // The link receives the packet.
    Redirect,  // The link `target` sends it.
    Mirror,    // The link `target` sends a copy, and the next filter is tried.
    Jump,      // The table `target` is tried.
    Receive,   // The link `target` receives it instead.
  };

  FilterPlace place;
  std::vector<Key> keys;  // All of them must match.
  Action action = Action::Pass;
  int target = 0;  // It is read as 0 if the link is gone.
  Bits bucket;     // Of a jump: the byte that chooses the bucket.
  friend auto operator<=>(const Filter&, const Filter&) = default;
};

// `buckets`: 1 or 256. Does nothing if the table is there. The link needs add_ingress().
[[nodiscard]] Result<void> add_table(Socket& socket, const Link& link, const FilterTable& table,
                                     std::uint32_t buckets);
// Refused if its place is taken.
[[nodiscard]] Result<void> add_filter(Socket& socket, const Link& link, const Filter& filter);
// Does nothing if the place is empty.
[[nodiscard]] Result<void> remove_filter(Socket& socket, const Link& link,
                                         const FilterPlace& place);
[[nodiscard]] Result<std::optional<Filter>> find_filter(Socket& socket, const Link& link,
                                                        const FilterPlace& place);
[[nodiscard]] Result<std::vector<Filter>> filters(Socket& socket, const Link& link);

}  // namespace meseta::netlink
