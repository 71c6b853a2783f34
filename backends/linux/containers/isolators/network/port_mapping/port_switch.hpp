// PortSwitch manages the host's filters that route ports to containers (see filter_layout.hpp).
//
// It keeps no state outside of the kernel. The filters for a block of ports are added in this
// order, and removed in the reverse order:
//
//     veth  -->  container's lo  -->  host's lo  -->  public link
//
// These invariants hold:
//
//   1. No packet is routed to a container that could not answer it.
//   2. The filters on a veth list all ports that may be routed to that veth. A restarted agent
//      can therefore complete or undo the work of an agent that was killed.
//   3. When a container is removed, only the filters that point to its own veth are removed,
//      because its ports may already belong to another container.
//   4. Only one PortSwitch exists at a time, across all threads and processes.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "backends/linux/containers/isolators/network/port_mapping/filter_layout.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::port_mapping {

// Installs the `fixed` tables and filters on `link`. Existing filters that differ, such as filters
// for an earlier address of the host, are replaced.
[[nodiscard]] Result<void> install(netlink::Socket& socket, const netlink::Link& link,
                                   const FixedFilters& fixed);
// Returns the block of ephemeral ports of the container behind `veth`, or nothing if no container
// is attached there.
[[nodiscard]] Result<std::optional<PortBlock>> ephemeral_ports_of(netlink::Socket& socket,
                                                                  const netlink::Link& veth);

class PortSwitch {
 public:
  struct Container {
    netlink::Link veth;
    // A netlink socket in the container's namespace. If it is null, the filters on the container's
    // lo are not changed.
    netlink::Socket* inside = nullptr;
  };

  // Returns a PortSwitch, after waiting until no other PortSwitch exists on this machine. `socket`
  // must outlive the result.
  [[nodiscard]] static Result<PortSwitch> open(netlink::Socket& socket, netlink::Link public_link);

  [[nodiscard]] Result<Ranges> used_ports();
  // Returns true if a container has an ephemeral block that begins at the same port as `ephemeral`.
  [[nodiscard]] Result<bool> is_taken(PortBlock ephemeral);

  [[nodiscard]] Result<void> attach(const Container& container, PortBlock ephemeral);
  // Routes exactly `ports` to the container, besides its ephemeral ports. Ports that the container
  // keeps lose no packets. Does nothing unless the container is attached.
  [[nodiscard]] Result<void> set_ports(const Container& container, const Ranges& ports);
  [[nodiscard]] Result<void> detach(const netlink::Link& veth);
  // Removes the filters whose veth was removed by another program.
  [[nodiscard]] Result<void> remove_dead_filters();

 private:
  PortSwitch(netlink::Socket& socket, netlink::Link public_link, Descriptor lock)
      : socket_(socket), public_(std::move(public_link)), lock_(std::move(lock)) {}

  // Adds the filters that route `ports` to the container. `fresh` is true if the container is just
  // getting these ports, in which case the filters of a previous owner are replaced.
  Result<void> route_ports(const Container& container, PortBlock ports, bool fresh);
  Result<void> unroute_ports(const Container& container, PortBlock ports);

  netlink::Socket& socket_;
  netlink::Link public_;
  Descriptor lock_;
};

}  // namespace meseta::port_mapping
