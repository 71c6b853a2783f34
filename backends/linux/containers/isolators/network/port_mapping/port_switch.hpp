// PortSwitch is the filters of a host that lead ports to containers (see filter_layout.hpp).
//
// The kernel is its only memory. The filters of a block are added in this order, and removed in the
// opposite one:
//
//     veth  -->  container's lo  -->  host's lo  -->  public link
//
//   1. No packet is led to a container that could not answer it.
//   2. The filters of a veth name all ports that may lead to it. So the next process can complete
//      or undo what a killed one has begun.
//   3. Only filters that lead to a container's own veth are removed with it. Its ports may belong
//      to another container by then.
//   4. There is one PortSwitch at a time, in all threads and processes.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "backends/linux/containers/isolators/network/port_mapping/filter_layout.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::port_mapping {

// Replaces filters that differ, such as those for an earlier address of the host.
[[nodiscard]] Result<void> install(netlink::Socket& socket, const netlink::Link& link,
                                   const FixedFilters& fixed);
// None: no ports lead to this link.
[[nodiscard]] Result<std::optional<PortBlock>> ephemeral_ports_of(netlink::Socket& socket,
                                                                  const netlink::Link& veth);

class PortSwitch {
 public:
  struct Container {
    netlink::Link veth;
    netlink::Socket* inside = nullptr;  // Null: its lo is left as it is.
  };

  // Waits until no other one exists. The socket must outlive it.
  [[nodiscard]] static Result<PortSwitch> open(netlink::Socket& socket, netlink::Link public_link);

  [[nodiscard]] Result<Ranges> used_ports();
  // Whether a container has an ephemeral block that begins with the same port.
  [[nodiscard]] Result<bool> is_taken(PortBlock ephemeral);

  [[nodiscard]] Result<void> attach(const Container& container, PortBlock ephemeral);
  // Ports that stay lose no packet. Does nothing unless the container is attached.
  [[nodiscard]] Result<void> set_ports(const Container& container, const Ranges& ports);
  [[nodiscard]] Result<void> detach(const netlink::Link& veth);
  // Removes the filters whose veth was removed by another program.
  [[nodiscard]] Result<void> remove_dead_filters();

 private:
  PortSwitch(netlink::Socket& socket, netlink::Link public_link, Descriptor lock)
      : socket_(socket), public_(std::move(public_link)), lock_(std::move(lock)) {}

  // `fresh`: the container gets the ports now, so they are taken from an earlier owner.
  Result<void> lead_in(const Container& container, PortBlock ports, bool fresh);
  Result<void> cut_off(const Container& container, PortBlock ports);

  netlink::Socket& socket_;
  netlink::Link public_;
  Descriptor lock_;
};

}  // namespace meseta::port_mapping
