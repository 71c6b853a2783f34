#include "engine/master/conversion.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "engine/base/try.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::master {

namespace {

using Check = Result<void>;

Check valid_field(std::string_view field, const Resources& resources) {
  const std::string name(field);
  if (resources.empty()) return refuse(name + ": empty; expected at least one resource");
  if (auto valid = validate(resources); !valid) return refuse(name + ": " + valid.error().message);
  const Resources lent = resources.revocable();
  if (lent.empty()) return {};
  return refuse(name + ": " + to_string(lent) + " is revocable; expected non-revocable resources");
}

// Calls `check(const Resource&)` for each entry of `resources`. Returns the first error, prefixed
// with `field` and the entry.
template <class EntryCheck>
Check each_entry(std::string_view field, const Resources& resources, EntryCheck&& check) {
  for (const Resource& entry : resources.list()) {
    if (auto fine = check(entry); !fine) {
      return refuse(std::string(field) + ": " + to_string(entry) + " " + fine.error().message);
    }
  }
  return {};
}

// For a `gpus` entry, returns the entry with specific cards assigned from `held`, if `held` has
// cards. Any other entry is returned unchanged.
Result<Resource> with_assigned_cards(const Resource& entry, const Resources& held) {
  if (!entry.name.is(KnownName::Gpus)) return entry;
  auto assigned = Resources(entry).assign_cards(held);
  if (!assigned) return std::unexpected(std::move(assigned.error()));
  return assigned->list().front();
}

Resource without_last_reservation(Resource entry) {
  ReservationStack stack = *entry.reservations;
  stack.pop_back();
  entry.reservations = stack.empty() ? nullptr : make_ref(std::move(stack));
  return entry;
}

bool is_dynamic(const Resource& entry) {
  return entry.reserved() && entry.reservations->back().type == ReservationType::Dynamic;
}

// Builds a conversion from each entry of `resources`. `before(entry)` returns the entry's current
// form, to which GPU cards are then assigned. `after(entry, current)` returns its new form.
template <class Before, class After>
Result<Conversion> convert_each(std::string_view field, const Resources& resources,
                                const Resources& held, Before&& before, After&& after) {
  Conversion conversion;
  Resources left = held;
  for (const Resource& entry : resources.list()) {
    auto given = with_assigned_cards(before(entry), left);
    if (!given) return refuse(std::string(field) + ": " + given.error().message);
    conversion.from.add(*given);
    conversion.to.add(after(entry, *given));
    left = held;
    left.subtract_saturating(conversion.from);
  }
  return conversion;
}

Resource with_reservations(const Ref<ReservationStack>& stack, Resource entry) {
  entry.reservations = stack;
  return entry;
}

Check check_no_volume(const Resource& entry) {
  if (!entry.persistent_volume()) return {};
  return refuse("is a persistent volume; destroy it first");
}

Check has_dynamic_reservation(const Resource& entry) {
  if (is_dynamic(entry)) return {};
  return refuse("is not dynamically reserved; expected a reservation of type DYNAMIC");
}

Check check_principal(std::string_view what, const Text& principal, const OperationCaller& by) {
  if (principal == by.principal) return {};
  return refuse("has the " + std::string(what) + " principal '" + principal.str() +
                "'; expected the framework's principal '" + by.principal.str() + "'");
}

Check may_reserve(const Resource& entry, const OperationCaller& by) {
  TRY(has_dynamic_reservation(entry));
  TRY(check_no_volume(entry));
  if (by.is_operator) return {};
  const Reservation& reservation = entry.reservations->back();
  if (reservation.role != by.role && !is_ancestor(by.role.view(), reservation.role.view())) {
    return refuse("is reserved for the role '" + reservation.role.str() +
                  "'; expected the role of the offers, '" + by.role.str() +
                  "', or a role below it");
  }
  TRY(check_principal("reservation", reservation.principal, by));
  if (entry.reservations->size() > 1 && !by.capabilities.reservation_refinement) {
    return refuse(
        "refines a reservation; the framework needs the capability RESERVATION_REFINEMENT");
  }
  return {};
}

// Returns the length of the common prefix of two reservation stacks.
std::size_t common_prefix_size(const ReservationStack& a, const ReservationStack& b) {
  const auto [end, other] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
  return static_cast<std::size_t>(end - a.begin());
}

ReservationStack stack_of(const Resource& entry) {
  return entry.reserved() ? *entry.reservations : ReservationStack{};
}

// Checks a RESERVE that has a `source`, and so replaces existing reservations. All entries of
// `source` must have the same reservation stack, and so must all entries of `resources`.
Check check_replacement(const Operation::Reserve& wanted) {
  const ReservationStack before = stack_of(wanted.source.list().front());
  const ReservationStack after = stack_of(wanted.resources.list().front());
  const auto has = [](const ReservationStack& stack) {
    return [&stack](const Resource& entry) -> Check {
      if (stack_of(entry) == stack) return {};
      return refuse("differs in its reservation; all resources must have the same reservation");
    };
  };
  TRY(each_entry("reserve.source", wanted.source, has(before)));
  TRY(each_entry("reserve.resources", wanted.resources, has(after)));
  if (before == after) {
    return refuse("reserve.source: already reserved as in reserve.resources; expected a change");
  }
  const std::size_t common = common_prefix_size(before, after);
  for (std::size_t i = common; i < before.size(); ++i) {
    if (before[i].type == ReservationType::Static) {
      return refuse("reserve.resources: lacks the static reservation for the role '" +
                    before[i].role.str() + "'; static reservations cannot be removed");
    }
  }
  for (std::size_t i = common; i < after.size(); ++i) {
    if (after[i].type == ReservationType::Static) {
      return refuse("reserve.resources: adds a static reservation for the role '" +
                    after[i].role.str() + "'; static reservations cannot be added");
    }
  }
  const Resources source = wanted.source.to_unreserved();
  const Resources resources = wanted.resources.to_unreserved();
  if (source == resources) return {};
  return refuse("reserve.source: has " + to_string(source) + "; expected the amounts of " +
                "reserve.resources, " + to_string(resources));
}

Result<Conversion> convert(const Operation::Reserve& wanted, const OperationCaller& by,
                           const OperationTarget& on) {
  Check fine = valid_field("reserve.resources", wanted.resources);
  if (fine) {
    fine = each_entry("reserve.resources", wanted.resources,
                      [&](const Resource& entry) { return may_reserve(entry, by); });
  }
  if (!fine) return std::unexpected(std::move(fine.error()));
  if (wanted.source.empty()) {
    return convert_each("reserve.resources", wanted.resources, on.held, without_last_reservation,
                        [](const Resource& entry, const Resource& given) {
                          return with_reservations(entry.reservations, given);
                        });
  }
  fine = valid_field("reserve.source", wanted.source);
  if (fine) fine = each_entry("reserve.source", wanted.source, check_no_volume);
  if (fine) fine = check_replacement(wanted);
  if (!fine) return std::unexpected(std::move(fine.error()));
  const Ref<ReservationStack> stack = wanted.resources.list().front().reservations;
  return convert_each(
      "reserve.source", wanted.source, on.held, [](const Resource& entry) { return entry; },
      [&](const Resource&, const Resource& given) { return with_reservations(stack, given); });
}

Result<Conversion> convert(const Operation::Unreserve& wanted, const OperationCaller&,
                           const OperationTarget& on) {
  Check fine = valid_field("unreserve.resources", wanted.resources);
  if (fine) {
    fine = each_entry("unreserve.resources", wanted.resources, [](const Resource& entry) -> Check {
      TRY(has_dynamic_reservation(entry));
      return check_no_volume(entry);
    });
  }
  if (!fine) return std::unexpected(std::move(fine.error()));
  return convert_each(
      "unreserve.resources", wanted.resources, on.held, [](const Resource& entry) { return entry; },
      [](const Resource&, const Resource& given) { return without_last_reservation(given); });
}

Check is_volume_listed_once(const Resource& entry) {
  if (!entry.persistent_volume()) {
    return refuse("is not a persistent volume; expected a persistence id");
  }
  if (entry.uses == 1) return {};
  return refuse("is listed " + std::to_string(entry.uses) + " times; expected it once");
}

bool has_volume(const Resources& total, const Resource& volume) {
  bool found = false;
  total.for_each([&](const Resource& entry) {
    found = found || (entry.persistent_volume() && entry.role() == volume.role() &&
                      entry.disk->persistence_id == volume.disk->persistence_id);
  });
  return found;
}

Check may_create(const Resource& entry, const OperationCaller& by, const OperationTarget& on) {
  TRY(is_volume_listed_once(entry));
  if (has_volume(on.total, entry)) {
    return refuse(
        "has the persistence id of a volume that its role has on the agent; expected an unused id");
  }
  if (by.is_operator) return {};
  TRY(check_principal("volume", entry.disk->persistence_principal, by));
  if (entry.shared && !by.capabilities.shared_resources) {
    return refuse("is shared; the framework needs the capability SHARED_RESOURCES");
  }
  return {};
}

Result<Conversion> convert(const Operation::Create& wanted, const OperationCaller& by,
                           const OperationTarget& on) {
  Check fine = valid_field("create.volumes", wanted.volumes);
  if (fine) {
    fine = each_entry("create.volumes", wanted.volumes,
                      [&](const Resource& entry) { return may_create(entry, by, on); });
  }
  if (!fine) return std::unexpected(std::move(fine.error()));
  Conversion conversion{.from = {}, .to = wanted.volumes};
  wanted.volumes.for_each(
      [&](const Resource& entry) { conversion.from.add(without_volume(entry)); });
  return conversion;
}

Result<Conversion> convert(const Operation::Destroy& wanted, const OperationCaller&,
                           const OperationTarget&) {
  Check fine = valid_field("destroy.volumes", wanted.volumes);
  if (fine) fine = each_entry("destroy.volumes", wanted.volumes, is_volume_listed_once);
  if (!fine) return std::unexpected(std::move(fine.error()));
  Conversion conversion{.from = wanted.volumes, .to = {}};
  wanted.volumes.for_each([&](const Resource& entry) { conversion.to.add(without_volume(entry)); });
  return conversion;
}

// Checks that `volume` is a single persistent volume that can be resized.
Check check_resizable(std::string_view field, const Resources& volume) {
  TRY(valid_field(field, volume));
  if (volume.entries() != 1) {
    return refuse(std::string(field) + ": " + std::to_string(volume.entries()) +
                  " resources; expected one volume");
  }
  return each_entry(field, volume, [](const Resource& entry) -> Check {
    TRY(is_volume_listed_once(entry));
    if (entry.shared) return refuse("is shared; shared volumes cannot be resized");
    if (without_volume(entry).divisible()) return {};
    return refuse("is a whole disk; only volumes on a part of a disk can be resized");
  });
}

Result<Conversion> convert(const Operation::GrowVolume& wanted, const OperationCaller&,
                           const OperationTarget&) {
  Check fine = check_resizable("grow_volume.volume", wanted.volume);
  if (fine) fine = valid_field("grow_volume.addition", wanted.addition);
  if (!fine) return std::unexpected(std::move(fine.error()));
  const Resource volume = wanted.volume.list().front();
  const Resource addition = wanted.addition.list().front();
  if (wanted.addition.entries() != 1 || addition.compare_identity(without_volume(volume)) != 0) {
    return refuse("grow_volume.addition: " + to_string(wanted.addition) +
                  " differs from the volume in disk or reservation; expected a part of " +
                  to_string(without_volume(volume)));
  }
  if (!addable(volume.scalar, addition.scalar)) {
    return refuse("grow_volume.addition: " + to_string(addition.scalar) +
                  " is too large; the volume can have at most " + to_string(kQuantityMax));
  }
  Resource grown = volume;
  grown.scalar += addition.scalar;
  return Conversion{.from = wanted.volume + wanted.addition, .to = Resources(grown)};
}

Result<Conversion> convert(const Operation::ShrinkVolume& wanted, const OperationCaller&,
                           const OperationTarget&) {
  if (auto fine = check_resizable("shrink_volume.volume", wanted.volume); !fine) {
    return std::unexpected(std::move(fine.error()));
  }
  Resource volume = wanted.volume.list().front();
  if (wanted.subtract <= Quantity{} || wanted.subtract >= volume.scalar) {
    return refuse("shrink_volume.subtract: " + to_string(wanted.subtract) +
                  " is out of range; expected more than 0 and less than " +
                  to_string(volume.scalar));
  }
  Resource rest = without_volume(volume);
  rest.scalar = wanted.subtract;
  volume.scalar -= wanted.subtract;
  Conversion conversion{.from = wanted.volume, .to = Resources(volume)};
  conversion.to.add(rest);
  return conversion;
}

Result<Conversion> convert(const Operation::Launch&, const OperationCaller&,
                           const OperationTarget&) {
  return refuse("launch: tasks cannot be launched here; expected an operation on resources");
}

Result<Conversion> convert(const Operation::LaunchGroup&, const OperationCaller&,
                           const OperationTarget&) {
  return refuse("launch_group: tasks cannot be launched here; expected an operation on resources");
}

}  // namespace

Result<Conversion> conversion_of(const Operation& operation, const OperationCaller& caller,
                                 const OperationTarget& target) {
  return std::visit([&](const auto& content) { return convert(content, caller, target); },
                    operation.content);
}

}  // namespace meseta::master
