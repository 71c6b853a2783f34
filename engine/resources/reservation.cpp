#include "engine/resources/reservation.hpp"

#include <string>

#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

Result<void> validate_reservations(const ReservationStack& stack) {
  if (stack.empty()) return refuse("list of reservations is empty; expected at least one");
  if (stack.size() > kReservationsMax) {
    return refuse(std::to_string(stack.size()) + " reservations are too many; at most " +
                  std::to_string(kReservationsMax));
  }
  const Reservation* outer = nullptr;
  for (const Reservation& inner : stack) {
    const std::string_view role = inner.role.view();
    TRY(validate_role(role));
    if (role == kEverybody) return refuse("reservation is for the role '*'; expected another role");
    if (inner.labels.size() > kLabelsMax) {
      return refuse("reservation has " + std::to_string(inner.labels.size()) + " labels; at most " +
                    std::to_string(kLabelsMax));
    }
    if (outer != nullptr && inner.type == ReservationType::Static) {
      return refuse("the reservation for role " + quote_input(role) +
                    " is static but refines another; expected type DYNAMIC");
    }
    if (outer != nullptr && !is_ancestor(outer->role.view(), role)) {
      return refuse("the reservation for role " + quote_input(role) + " refines one for " +
                    quote_input(outer->role.view()) + "; expected a role below it");
    }
    outer = &inner;
  }
  return {};
}

}  // namespace meseta
