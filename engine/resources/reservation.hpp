// Reservation is the role for which a resource is reserved, and the principal that reserved it.
//
// The reservations of a resource form a stack, in which each reservation refines the previous one
// for a sub-role. For example, [eng, eng/web] marks a part of eng's resources that is reserved for
// eng/web. The last reservation is the one in effect. Only the first reservation can be static,
// which means that it is set when the agent starts. All other reservations are added and removed by
// operations.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"

namespace meseta {

struct Label {
  Text key;
  std::optional<Text> value;

  friend bool operator==(const Label&, const Label&) = default;
  friend std::strong_ordering operator<=>(const Label&, const Label&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("key", self.key);
    v("value", self.value);
  }
};

enum class ReservationType : std::uint8_t { Static = 1, Dynamic = 2 };

struct Reservation {
  ReservationType type = ReservationType::Static;
  Text role;
  Text principal;  // The principal that made the reservation. Empty if there is none.
  std::vector<Label> labels;

  friend bool operator==(const Reservation&, const Reservation&) = default;
  friend std::strong_ordering operator<=>(const Reservation&, const Reservation&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("type", self.type);
    v("role", self.role);
    v("principal", self.principal);
    v("labels", self.labels);
  }
};

// The reservations of a resource, starting with the role that is highest in the role tree. The
// stack of a reserved resource is never empty.
using ReservationStack = std::vector<Reservation>;

// The maximum size of a stack, which allows one reservation for each level of the deepest possible
// role.
inline constexpr std::size_t kReservationsMax = 32;
inline constexpr std::size_t kLabelsMax = 256;  // The maximum number of labels on one reservation.

// Returns an error unless the stack is valid: it is not empty and within the size limits, each role
// is valid and not `*`, and each reservation after the first is dynamic and for a sub-role of the
// previous role.
[[nodiscard]] Result<void> validate_reservations(const ReservationStack& stack);

}  // namespace meseta
