// A Loan is the guarantee that a role has lent, and the roles that must give it back.
#pragma once

#include "engine/allocator/quotas.hpp"

namespace meseta::master {

// Whether the role is `above` or below it. All roles lie within the empty one.
[[nodiscard]] bool lies_within(const Text& role, const Text& above);

// The role whose loans a task of `role` with these amounts can call back. Empty if there is none.
[[nodiscard]] Text lender_for(const Quotas& quotas, const Text& role, const Quantities& copy);

struct Loan {
  // With an empty role nothing is lent.
  Loan(const Quotas& quotas, Text of);

  [[nodiscard]] bool is_owed_by(const Text& role) const;

  Text lender;
  Text borrowers;   // They lie within this role, which keeps its own guarantee free.
  Quantities lent;  // The whole guarantee.
};

}  // namespace meseta::master
