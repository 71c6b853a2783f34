// A Filter is a u32 traffic filter on the packets that a link receives. It consists of the keys to
// match and the action to take on a match.
//
// Each priority has a root table for one protocol. A filter in the root table can jump to another
// table, in which one byte of the packet can select one of 256 buckets. The filters in a bucket are
// tried in the order of their node numbers. If none of them takes the packet, matching continues
// with the filter after the jump.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::netlink {

enum class Protocol : std::uint16_t { Ipv4 = 0x0800, Arp = 0x0806 };

struct FilterTable {
  std::uint16_t priority = 1;  // Tables with a lower priority number are tried first.
  Protocol protocol = Protocol::Ipv4;
  std::uint32_t id = 0;  // The table's id from 1 to 0x7ff, or 0 for the root table.
  friend auto operator<=>(const FilterTable&, const FilterTable&) = default;
};

struct FilterPlace {
  FilterTable table;
  std::uint32_t bucket = 0;
  std::uint32_t node = 1;  // The filter's number within its bucket, from 1 to 0xfff.
  friend auto operator<=>(const FilterPlace&, const FilterPlace&) = default;
};

struct Filter {
  // Bits selects the bits `mask` of the 32-bit word that starts `offset` bytes after the Ethernet
  // header.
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
    Pass,      // The link receives the packet as usual.
    Redirect,  // The link `target` sends the packet.
    Mirror,    // The link `target` sends a copy, and the next filter is tried.
    Jump,      // Matching continues in the table `target`.
    Receive,   // The link `target` receives the packet instead.
  };

  FilterPlace place;
  std::vector<Key> keys;  // The filter matches a packet if all keys match.
  Action action = Action::Pass;
  // The index of a link, or for a jump the id of a table. The kernel reports 0 if the target link
  // has been removed.
  int target = 0;
  Bits bucket;  // For a jump, the byte of the packet that selects the bucket.
  friend auto operator<=>(const Filter&, const Filter&) = default;
};

// Adds a table with 1 or 256 `buckets` to `link`. Does nothing if the table exists. add_ingress()
// must have been called for the link.
[[nodiscard]] Result<void> add_table(Socket& socket, const Link& link, const FilterTable& table,
                                     std::uint32_t buckets);
// Adds `filter` to `link`. Fails if there is already a filter at its place.
[[nodiscard]] Result<void> add_filter(Socket& socket, const Link& link, const Filter& filter);
// Removes the filter at `place`. Does nothing if there is no filter there.
[[nodiscard]] Result<void> remove_filter(Socket& socket, const Link& link,
                                         const FilterPlace& place);
[[nodiscard]] Result<std::optional<Filter>> find_filter(Socket& socket, const Link& link,
                                                        const FilterPlace& place);
[[nodiscard]] Result<std::vector<Filter>> filters(Socket& socket, const Link& link);

}  // namespace meseta::netlink
