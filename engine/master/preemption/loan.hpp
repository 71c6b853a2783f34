// A Loan describes the guarantee that one role has lent, and which roles must give it back.
#pragma once

#include "engine/allocator/quotas.hpp"

namespace meseta::master {

// Returns true if `role` is the role `above` or one of its subroles. Returns true for every role if
// `above` is empty.
[[nodiscard]] bool lies_within(const Text& role, const Text& above);

// Returns the role whose lent guarantee a task in `role` with the amounts `copy` can reclaim, or an
// empty text if there is none.
[[nodiscard]] Text lender_for(const Quotas& quotas, const Text& role, const Quantities& copy);

struct Loan {
  // Describes the loan of the role `of`. If `of` is empty, nothing is lent.
  Loan(const Quotas& quotas, Text of);

  [[nodiscard]] bool is_owed_by(const Text& role) const;

  Text lender;
  // Only roles within this role can be borrowers. It is the lender's nearest ancestor with a
  // guarantee that is not lent, or empty if any role can borrow.
  Text borrowers;
  Quantities lent;  // The lender's whole guarantee, regardless of how much of it is borrowed.
};

}  // namespace meseta::master
