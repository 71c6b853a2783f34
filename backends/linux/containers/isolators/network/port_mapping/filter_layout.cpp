#include "backends/linux/containers/isolators/network/port_mapping/filter_layout.hpp"

namespace meseta::port_mapping {

namespace {

using netlink::Filter;
using Action = Filter::Action;
using Key = Filter::Key;

// Lower priority numbers, which are tried first, are left for the operator's own filters.
constexpr netlink::FilterTable kIpRoot{5'051, netlink::Protocol::Ipv4};
constexpr netlink::FilterTable kArpRoot{5'052, netlink::Protocol::Arp};
constexpr netlink::FilterTable kPortTable{kIpRoot.priority, kIpRoot.protocol, 0x501};
constexpr netlink::FilterTable kCopyTable{kIpRoot.priority, kIpRoot.protocol, 0x502};
constexpr netlink::FilterTable kSourceTable{kIpRoot.priority, kIpRoot.protocol, 0x503};
constexpr std::uint32_t kBuckets = kPorts / kBucketPorts;

// Byte offsets in an IPv4 packet.
constexpr int kSourceAt = 12;
constexpr int kDestinationAt = 16;
// The source port is the upper half of this word, and the destination port is the lower half.
constexpr int kPortsAt = 20;

// Matches a packet without IP options. Options would shift the ports to another offset.
constexpr Key kNoOptions{{0, 0xff00'0000}, 0x4500'0000};
// Matches the first fragment of a packet. Later fragments have payload where the ports would be.
constexpr Key kFirstFragment{{4, 0x1fff}, 0};
constexpr Key kIcmp{{8, 0xff'0000}, 1U << 16U};
constexpr Key kTcp{{8, 0xff'0000}, 6U << 16U};
constexpr Key kUdp{{8, 0xff'0000}, 17U << 16U};
constexpr Key kEchoRequest{{kPortsAt, 0xff00'0000}, 8U << 24U};
constexpr Filter::Bits kByDestinationPort{kPortsAt, 0xff00};
constexpr Filter::Bits kBySourcePort{kPortsAt, 0xff00'0000};

Key host_at(int offset, const HostNetwork& host) { return {{offset, ~0U}, host.address.ip}; }
Key localhost_at(int offset) { return {{offset, 0xff00'0000}, 127U << 24U}; }
Key destination_in(PortBlock ports) { return {{kPortsAt, ports.mask()}, ports.first}; }
Key source_in(PortBlock ports) { return {{kPortsAt, ports.mask() << 16U}, ports.first << 16U}; }

Filter pass(std::vector<Key> keys) { return {.keys = std::move(keys)}; }
Filter redirect(std::vector<Key> keys, int link) {
  return {.keys = std::move(keys), .action = Action::Redirect, .target = link};
}
Filter jump(std::vector<Key> keys, const netlink::FilterTable& table, Filter::Bits bucket = {}) {
  return {{}, std::move(keys), Action::Jump, static_cast<int>(table.id), bucket};
}
Filter at(const netlink::FilterPlace& place, Filter filter) {
  filter.place = place;
  return filter;
}
Filter by_destination_port(Key protocol, Key address) {
  return jump({protocol, address, kNoOptions, kFirstFragment}, kPortTable, kByDestinationPort);
}

// Gives the filters in `root` consecutive positions in the root table for IP, and returns them
// followed by `others`, which already have positions.
std::vector<Filter> in_order(std::vector<Filter> root, const std::vector<Filter>& others = {}) {
  for (std::uint32_t i = 0; i < root.size(); ++i) root[i].place = {kIpRoot, 0, i + 1};
  root.insert(root.end(), others.begin(), others.end());
  return root;
}

// Returns the position of the filter for `ports`. The possible blocks in a bucket form a binary
// tree, and are numbered like the nodes of a binary heap.
netlink::FilterPlace place_of_block(PortBlock ports) {
  return {kPortTable, ports.first / kBucketPorts,
          (kBucketPorts + ports.first % kBucketPorts) / ports.size};
}

}  // namespace

FixedFilters public_link_filters(const HostNetwork& host) {
  const Key to_host = host_at(kDestinationAt, host);
  return {{{kPortTable, kBuckets}, {kCopyTable, 1}},
          in_order(
              {
                  // Packets from outside with these source addresses are forged. Pass them to the
                  // host, which drops them, whereas a container would accept them.
                  pass({host_at(kSourceAt, host)}),
                  pass({localhost_at(kSourceAt)}),
                  by_destination_port(kTcp, to_host),
                  by_destination_port(kUdp, to_host),
                  pass({kIcmp, kEchoRequest, kFirstFragment}),  // Only the host answers pings.
                  jump({kIcmp, to_host, kNoOptions}, kCopyTable),
              },
              {at({kArpRoot}, jump({}, kCopyTable))})};
}

FixedFilters host_loopback_filters(const HostNetwork& host) {
  return {{{kPortTable, kBuckets}},
          in_order({
              by_destination_port(kTcp, host_at(kDestinationAt, host)),
              by_destination_port(kTcp, localhost_at(kDestinationAt)),
              by_destination_port(kUdp, host_at(kDestinationAt, host)),
              by_destination_port(kUdp, localhost_at(kDestinationAt)),
          })};
}

FixedFilters veth_filters(const HostNetwork& host) {
  const Key from_host = host_at(kSourceAt, host);
  const int outside = host.link.index;
  return {{{kPortTable, kBuckets}, {kSourceTable, 1}},
          in_order(
              {
                  redirect({host_at(kDestinationAt, host)}, loopback().index),
                  redirect({localhost_at(kDestinationAt)}, loopback().index),
                  jump({kTcp, from_host, kNoOptions, kFirstFragment}, kSourceTable),
                  jump({kUdp, from_host, kNoOptions, kFirstFragment}, kSourceTable),
                  redirect({kIcmp, from_host}, outside),
                  // Pass everything else to the host, which drops it. The exception is the later
                  // fragments of UDP packets, which have no ports and are sent out.
                  pass({kFirstFragment}),
                  redirect({kUdp, from_host}, outside),
              },
              {at({kSourceTable, 0, 2}, jump({}, kPortTable, kBySourcePort)),
               at({kArpRoot}, redirect({}, outside))})};
}

FixedFilters container_loopback_filters(int eth0) {
  return {{{kPortTable, kBuckets}},
          in_order({
              jump({kNoOptions}, kPortTable, kByDestinationPort),
              redirect({kTcp}, eth0),
              redirect({kUdp}, eth0),
          })};
}

Filter to_container(PortBlock ports, int veth) {
  return at(place_of_block(ports), redirect({destination_in(ports)}, veth));
}

Filter copy_to_container(PortBlock ephemeral, int veth) {
  return {.place = {kCopyTable, 0, ephemeral.first / kEphemeralPortsMin},
          .action = Action::Mirror,
          .target = veth};
}

Filter within_container(PortBlock ports) {
  return at(place_of_block(ports), pass({destination_in(ports)}));
}

Filter from_ports(PortBlock ports, int public_link) {
  return at(place_of_block(ports), redirect({source_in(ports)}, public_link));
}

Filter from_ephemeral_ports(PortBlock ephemeral, int public_link) {
  return at(ephemeral_ports_place(), redirect({source_in(ephemeral)}, public_link));
}

netlink::FilterPlace ephemeral_ports_place() { return {kSourceTable, 0, 1}; }

std::optional<PortBlock> ports_of(const Filter& filter) {
  const bool is_port_filter =
      filter.place.table == kPortTable || filter.place == ephemeral_ports_place();
  if (!is_port_filter || filter.keys.size() != 1) return std::nullopt;
  const Key& key = filter.keys.front();
  const unsigned shift = key.bits.mask < kPorts ? 0 : 16;
  return PortBlock{key.value >> shift, kPorts - (key.bits.mask >> shift)};
}

bool is_dangling(const Filter& filter) {
  const netlink::FilterTable& table = filter.place.table;
  return (table == kPortTable || table == kCopyTable) && filter.target == 0;
}

}  // namespace meseta::port_mapping
