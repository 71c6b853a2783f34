#include "services/offer_share.hpp"

#include <string>

#include "engine/demand/copy.hpp"
#include "services/data_volume.hpp"

namespace meseta::services {

namespace {

Ranges single_port(std::uint64_t port) { return Ranges({{port, port}}); }

// Returns the port at position `turn` in `ports`, wrapping around at the end. `ports` must not be
// empty.
std::uint32_t nth_port(const Ranges& ports, std::uint64_t turn) {
  turn %= ports.count();
  auto range = ports.list().begin();
  for (; turn > range->end - range->begin; ++range) turn -= range->end - range->begin + 1;
  return static_cast<std::uint32_t>(range->begin + turn);
}

// Returns the resource for one port, with the reservation that the port has in the offer.
Resource port_resource(const Resources& offered, std::uint32_t port) {
  Resource found;
  offered.for_each([&](const Resource& entry) {
    if (entry.name.is(KnownName::Ports) && entry.ranges.contains(port)) found = entry;
  });
  found.ranges = single_port(port);
  return found;
}

}  // namespace

Resources disk_of(std::uint32_t megabytes) {
  Resources disk;
  if (megabytes > 0)
    disk.add(Resource::of(KnownName::Disk, Quantity{std::int64_t{megabytes} * 1'000}));
  return disk;
}

std::string_view volume_mark(const Resource& resource) {
  if (!resource.reserved()) return {};
  const std::vector<Label>& labels = resource.reservations->back().labels;
  if (labels.empty() || labels.front().key.view() != kVolumeLabel) return {};
  const std::optional<Text>& mark = labels.front().value;
  return mark ? mark->view() : std::string_view();
}

Result<Share> share_of(const Resources& offered, const Quantities& amounts,
                       const std::vector<Port>& ports, std::uint64_t turn) {
  const Resources usable = offered.filter([](const Resource& one) {
    return one.kind == ValueKind::Scalar && !one.disk && !one.revocable && volume_mark(one).empty();
  });
  Share share{.resources = usable.reserved().shrink_to(amounts), .ports = ports};
  share.resources += usable.unreserved().shrink_to(amounts - share.resources.quantities());
  std::string missing;
  (amounts - share.resources.quantities()).for_each([&](const ResourceName& name, Quantity) {
    if (missing.empty()) missing = name.view();
  });
  if (!missing.empty()) return refuse(missing);

  Ranges free = offered.ports();
  free.subtract(Ranges({{0, 0}, {UINT16_MAX + 1, UINT64_MAX}}));
  for (const Port& port : ports) {
    if (port.host == 0) continue;
    if (!free.contains(port.host)) return refuse("port " + std::to_string(port.host));
    free.subtract(single_port(port.host));
  }
  // System ports are never chosen automatically. An operator offers them for a service that names
  // them, such as a proxy.
  free.subtract(Ranges({{0, kSystemPortMax}}));
  for (Port& port : share.ports) {
    if (port.host == 0) {
      if (free.empty()) return refuse("ports");
      port.host = nth_port(free, turn);
      free.subtract(single_port(port.host));
    }
    share.resources.add(port_resource(offered, port.host));
  }
  return share;
}

}  // namespace meseta::services
