#include "model/workload/placement_ledger.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "tests/placement/layout_dice.hpp"

namespace meseta::rule_book_test {
namespace {

RC_GTEST_PROP(PlacementLedger, AllowsTheSameSitesWhenItIsAskedForAll, (std::uint32_t seed)) {
  placement::testing::Dice dice(seed);
  placement::Layout layout = dice.layout();
  layout.classes[0].terms.cordoned = dice.below(2) == 0;
  PlacementLedger book(layout, nullptr, {});
  for (int step = 0; step < 20; ++step) {
    std::vector<bool> classes(book.classes(), true);
    classes[dice.below(classes.size())] = dice.below(2) == 0;
    const std::uint32_t kind = dice.below(layout.kinds.size());
    const std::vector<bool> allowed = book.allowed_sites(kind, classes);
    for (std::uint32_t site = 0; site < book.sites(); ++site)
      RC_ASSERT(allowed[site] == (classes[book.class_of(site)] && book.allows(kind, site)));
    book.add(dice.below(layout.kinds.size()), dice.below(book.sites()));
  }
}

}  // namespace
}  // namespace meseta::rule_book_test
