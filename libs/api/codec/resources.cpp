#include "api/codec/resources.hpp"

#include <string>
#include <utility>

#include "api/codec/numbers.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

constexpr double kMilli = 1000;

double number(Quantity quantity) { return static_cast<double>(quantity.milli) / kMilli; }

std::vector<Label> labels(const wire::Labels& from) {
  std::vector<Label> labels;
  for (const wire::Label& label : from.labels()) {
    labels.push_back(
        {Text(label.key()), label.has_value() ? std::optional(Text(label.value())) : std::nullopt});
  }
  return labels;
}

void write_labels(const std::vector<Label>& labels, wire::Labels& to) {
  for (const Label& label : labels) {
    wire::Label& one = *to.add_labels();
    one.set_key(label.key.str());
    if (label.value) one.set_value(label.value->str());
  }
}

Reservation reservation(const wire::Resource::ReservationInfo& from) {
  return {.type = from.type() == wire::Resource::ReservationInfo::DYNAMIC ? ReservationType::Dynamic
                                                                          : ReservationType::Static,
          .role = Text(from.role()),
          .principal = Text(from.principal()),
          .labels = labels(from.labels())};
}

Ref<ReservationStack> reservations(const wire::Resource& from) {
  ReservationStack stack;
  for (const auto& one : from.reservations()) stack.push_back(reservation(one));
  if (stack.empty() && from.role() != "*") {
    stack.push_back(reservation(from.reservation()));
    stack.back().role = Text(from.role());
    stack.back().type = from.has_reservation() ? ReservationType::Dynamic : ReservationType::Static;
  }
  return stack.empty() ? nullptr : make_ref(std::move(stack));
}

Ref<Disk> disk(const wire::Resource& from) {
  if (!from.has_disk()) return nullptr;
  const auto& given = from.disk();
  Disk disk;
  if (given.has_source()) {
    const auto& source = given.source();
    // DiskSource has the same numeric values as the protobuf enum.
    disk.source = static_cast<DiskSource>(source.type());
    disk.root = Text(source.has_path() ? source.path().root() : source.mount().root());
    disk.source_id = Text(source.id());
    disk.profile = Text(source.profile());
    disk.vendor = Text(source.vendor());
    disk.metadata = labels(source.metadata());
  }
  disk.persistence_id = Text(given.persistence().id());
  disk.persistence_principal = Text(given.persistence().principal());
  disk.container_path = Text(given.volume().container_path());
  return disk == Disk{} ? nullptr : make_ref(std::move(disk));
}

Result<Ranges> ranges(const wire::Value::Ranges& from) {
  std::vector<Range> list;
  for (const auto& range : from.range()) list.push_back({range.begin(), range.end()});
  return Ranges::validated(std::move(list));
}

Result<StringSet> set(const wire::Value::Set& from) {
  std::vector<Text> items;
  for (const std::string& item : from.item()) items.emplace_back(item);
  return StringSet::validated(std::move(items));
}

template <class T>
Result<void> try_assign(Result<T> value, T& to) {
  if (!value) return std::unexpected(std::move(value).error());
  to = *std::move(value);
  return {};
}

Result<void> read_value(const wire::Resource& from, Resource& to) {
  switch (from.type()) {
    case wire::Value::SCALAR:
      to.kind = ValueKind::Scalar;
      return try_assign(quantity(from.scalar().value()), to.scalar);
    case wire::Value::RANGES:
      to.kind = ValueKind::Ranges;
      return try_assign(ranges(from.ranges()), to.ranges);
    case wire::Value::SET:
      to.kind = ValueKind::Set;
      return try_assign(set(from.set()), to.set);
    case wire::Value::TEXT:
      break;
  }
  return refuse("expected type SCALAR, RANGES or SET, not TEXT");
}

Result<Resource> resource(const wire::Resource& from) {
  Resource to;
  TRY(try_assign(parse_resource_name(from.name()), to.name));
  TRY(read_value(from, to));
  to.revocable = from.has_revocable();
  to.shared = from.has_shared();
  to.reservations = reservations(from);
  to.disk = disk(from);
  to.provider = Text(from.provider_id().value());
  return to;
}

void write_reservation(const Reservation& reservation, wire::Resource::ReservationInfo& to) {
  if (!reservation.principal.empty()) to.set_principal(reservation.principal.str());
  if (!reservation.labels.empty()) write_labels(reservation.labels, *to.mutable_labels());
}

void write_reservations(const Resource& from, bool refined, wire::Resource& to) {
  if (!from.reserved()) {
    if (!refined) to.set_role("*");
    return;
  }
  if (refined) {
    for (const Reservation& reservation : *from.reservations) {
      auto& one = *to.add_reservations();
      one.set_type(reservation.type == ReservationType::Dynamic
                       ? wire::Resource::ReservationInfo::DYNAMIC
                       : wire::Resource::ReservationInfo::STATIC);
      one.set_role(reservation.role.str());
      write_reservation(reservation, one);
    }
    return;
  }
  const Reservation& reservation = from.reservations->back();
  to.set_role(reservation.role.str());
  if (reservation.type == ReservationType::Dynamic) {
    write_reservation(reservation, *to.mutable_reservation());
  }
}

void write_source(const Disk& disk, wire::Resource::DiskInfo::Source& to) {
  to.set_type(static_cast<wire::Resource::DiskInfo::Source::Type>(disk.source));
  if (!disk.root.empty()) {
    if (disk.source == DiskSource::Path) to.mutable_path()->set_root(disk.root.str());
    if (disk.source == DiskSource::Mount) to.mutable_mount()->set_root(disk.root.str());
  }
  if (!disk.source_id.empty()) to.set_id(disk.source_id.str());
  if (!disk.profile.empty()) to.set_profile(disk.profile.str());
  if (!disk.vendor.empty()) to.set_vendor(disk.vendor.str());
  if (!disk.metadata.empty()) write_labels(disk.metadata, *to.mutable_metadata());
}

void write_disk(const Disk& disk, wire::Resource::DiskInfo& to) {
  if (disk.source != DiskSource::Root) write_source(disk, *to.mutable_source());
  if (!disk.persistent()) return;
  to.mutable_persistence()->set_id(disk.persistence_id.str());
  if (!disk.persistence_principal.empty()) {
    to.mutable_persistence()->set_principal(disk.persistence_principal.str());
  }
  to.mutable_volume()->set_mode(wire::Volume::RW);
  to.mutable_volume()->set_container_path(disk.container_path.str());
}

// The following templates work for both resources and attributes, which have the fields `scalar`,
// `ranges`, `set` and `type` in common.
template <class From, class Wire>
void write_number(const From& from, Wire& to) {
  to.set_type(wire::Value::SCALAR);
  to.mutable_scalar()->set_value(number(from.scalar));
}
template <class From, class Wire>
void write_ranges(const From& from, Wire& to) {
  to.set_type(wire::Value::RANGES);
  to.mutable_ranges();
  for (const Range& range : from.ranges.list()) {
    auto& one = *to.mutable_ranges()->add_range();
    one.set_begin(range.begin);
    one.set_end(range.end);
  }
}
template <class From, class Wire>
void write_set(const From& from, Wire& to) {
  to.set_type(wire::Value::SET);
  to.mutable_set();
  for (const Text& item : from.set.items()) to.mutable_set()->add_item(item.str());
}

void write_resource_entry(const Resource& from, const ResourceForm& form, wire::Resource& to) {
  to.set_name(std::string(from.name.view()));
  if (from.kind == ValueKind::Scalar) write_number(from, to);
  if (from.kind == ValueKind::Ranges) write_ranges(from, to);
  if (from.kind == ValueKind::Set) write_set(from, to);
  write_reservations(from, form.refined, to);
  if (from.disk) write_disk(*from.disk, *to.mutable_disk());
  if (from.revocable) to.mutable_revocable();
  if (from.shared) to.mutable_shared();
  if (!from.provider.empty()) to.mutable_provider_id()->set_value(from.provider.str());
  if (!form.role.empty()) to.mutable_allocation_info()->set_role(form.role.str());
}

}  // namespace

Result<Resources> resources(const Repeated<wire::Resource>& from) {
  std::vector<Resource> list;
  for (const wire::Resource& one : from) {
    Result<Resource> read = resource(one);
    if (!read) return refuse("resource '" + one.name() + "': " + read.error().message);
    list.push_back(*std::move(read));
  }
  return Resources::validated(list);
}

void write(const Resources& resources, const ResourceForm& form, Repeated<wire::Resource>& to) {
  resources.for_each([&](const Resource& resource) {
    // The Mesos API has no use count, so a resource is repeated once for each use.
    for (std::uint32_t use = 0; use < resource.uses; ++use)
      write_resource_entry(resource, form, *to.Add());
  });
}

void write(const Attributes& attributes, Repeated<wire::Attribute>& to) {
  for (const Attribute& attribute : attributes.list) {
    wire::Attribute& one = *to.Add();
    one.set_name(attribute.name.str());
    switch (attribute.kind) {
      case AttributeKind::Scalar:
        write_number(attribute, one);
        break;
      case AttributeKind::Ranges:
        write_ranges(attribute, one);
        break;
      case AttributeKind::Set:
        write_set(attribute, one);
        break;
      case AttributeKind::Text:
        one.set_type(wire::Value::TEXT);
        one.mutable_text()->set_value(attribute.text.str());
        break;
    }
  }
}

}  // namespace meseta::api
