#include "backends/linux/containers/isolators/network/port_mapping/port_switch.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>
#include <cstring>
#include <set>

#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/netlink/queueing.hpp"
#include "engine/base/try.hpp"

namespace meseta::port_mapping {

namespace {

// Adds `filter` to `link`. If a different filter is at its position, that filter is replaced if
// `replace` is true, and kept otherwise.
Result<void> put_filter(netlink::Socket& socket, const netlink::Link& link,
                        const netlink::Filter& filter, bool replace = true) {
  const auto there = find_filter(socket, link, filter.place);
  TRY(there);
  if (*there && (**there == filter || !replace)) return {};
  if (*there) TRY(remove_filter(socket, link, filter.place));
  return add_filter(socket, link, filter);
}

// Removes `filter` from `link`. If a different filter is at its position, that filter is kept.
Result<void> drop_filter(netlink::Socket& socket, const netlink::Link& link,
                         const netlink::Filter& filter) {
  const auto there = find_filter(socket, link, filter.place);
  TRY(there);
  return *there == filter ? remove_filter(socket, link, filter.place) : Result<void>();
}

std::vector<PortBlock> by_bucket(PortBlock ephemeral) {
  return blocks_of(Ranges({ephemeral.range()}), kBucketPorts);
}

}  // namespace

Result<void> install(netlink::Socket& socket, const netlink::Link& link,
                     const FixedFilters& fixed) {
  TRY(add_ingress(socket, link));
  for (const auto& [table, buckets] : fixed.tables) TRY(add_table(socket, link, table, buckets));
  for (const netlink::Filter& filter : fixed.filters) TRY(put_filter(socket, link, filter));
  return {};
}

Result<std::optional<PortBlock>> ephemeral_ports_of(netlink::Socket& socket,
                                                    const netlink::Link& veth) {
  const auto filter = find_filter(socket, veth, ephemeral_ports_place());
  TRY(filter);
  return *filter ? ports_of(**filter) : std::nullopt;
}

Result<PortSwitch> PortSwitch::open(netlink::Socket& socket, netlink::Link public_link) {
  TRY(NetworkFolder::make_parent());
  Descriptor lock(::open(kNetworkFolders, O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (lock.get() < 0 || TEMP_FAILURE_RETRY(flock(lock.get(), LOCK_EX)) != 0) {
    return refuse(std::string("lock ") + kNetworkFolders + ": " + strerror(errno));
  }
  return PortSwitch(socket, std::move(public_link), std::move(lock));
}

Result<Ranges> PortSwitch::used_ports() {
  const auto all = filters(socket_, loopback());
  TRY(all);
  std::vector<Range> used;
  for (const netlink::Filter& filter : *all) {
    if (const auto ports = ports_of(filter)) used.push_back(ports->range());
  }
  return Ranges(std::move(used));
}

Result<bool> PortSwitch::is_taken(PortBlock ephemeral) {
  const auto copy = find_filter(socket_, public_, copy_to_container(ephemeral, 0).place);
  TRY(copy);
  return copy->has_value();
}

Result<void> PortSwitch::attach(const Container& container, PortBlock ephemeral) {
  TRY(add_filter(socket_, container.veth, from_ephemeral_ports(ephemeral, public_.index)));
  for (const PortBlock ports : by_bucket(ephemeral)) TRY(route_ports(container, ports, true));
  return add_filter(socket_, public_, copy_to_container(ephemeral, container.veth.index));
}

Result<void> PortSwitch::set_ports(const Container& container, const Ranges& ports) {
  const auto recorded = filters(socket_, container.veth);
  TRY(recorded);
  bool attached = false;
  std::set<PortBlock> surplus;
  for (const netlink::Filter& filter : *recorded) {
    if (filter.place == ephemeral_ports_place()) {
      attached = true;
    } else if (const auto block = ports_of(filter)) {
      surplus.insert(*block);
    }
  }
  if (!attached) return {};
  for (const PortBlock block : blocks_of(ports, kBucketPorts)) {
    const bool fresh = surplus.erase(block) == 0;
    if (fresh) TRY(add_filter(socket_, container.veth, from_ports(block, public_.index)));
    TRY(route_ports(container, block, fresh));
  }
  for (const PortBlock block : surplus) {
    TRY(unroute_ports(container, block));
    TRY(remove_filter(socket_, container.veth, from_ports(block, public_.index).place));
  }
  return {};
}

Result<void> PortSwitch::detach(const netlink::Link& veth) {
  const auto ephemeral = ephemeral_ports_of(socket_, veth);
  TRY(ephemeral);
  if (!*ephemeral) return {};
  TRY(set_ports({veth}, {}));
  TRY(drop_filter(socket_, public_, copy_to_container(**ephemeral, veth.index)));
  for (const PortBlock ports : by_bucket(**ephemeral)) TRY(unroute_ports({veth}, ports));
  return remove_filter(socket_, veth, ephemeral_ports_place());
}

Result<void> PortSwitch::remove_dead_filters() {
  for (const netlink::Link& link : {public_, loopback()}) {
    const auto all = filters(socket_, link);
    TRY(all);
    for (const netlink::Filter& filter : *all) {
      if (is_dangling(filter)) TRY(remove_filter(socket_, link, filter.place));
    }
  }
  return {};
}

Result<void> PortSwitch::route_ports(const Container& container, PortBlock ports, bool fresh) {
  if (container.inside != nullptr) {
    TRY(put_filter(*container.inside, loopback(), within_container(ports)));
  }
  const netlink::Filter filter = to_container(ports, container.veth.index);
  TRY(put_filter(socket_, loopback(), filter, fresh));
  return put_filter(socket_, public_, filter, fresh);
}

Result<void> PortSwitch::unroute_ports(const Container& container, PortBlock ports) {
  const netlink::Filter filter = to_container(ports, container.veth.index);
  TRY(drop_filter(socket_, public_, filter));
  TRY(drop_filter(socket_, loopback(), filter));
  if (container.inside == nullptr) return {};
  return drop_filter(*container.inside, loopback(), within_container(ports));
}

}  // namespace meseta::port_mapping
