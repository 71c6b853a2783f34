#include "engine/demand/copy.hpp"

#include "tests/builders/demand.hpp"

namespace meseta::copy_test {
namespace {

std::string cut(const CountedShape& wanted, const Resources& free, std::uint64_t turn = 0) {
  const auto copy = copy_of(*wanted.shape, free, turn);
  if (!copy) return "no room";
  EXPECT_TRUE(free.contains(*copy));
  EXPECT_EQ(copy->quantities(), quantities_of(*wanted.shape));
  return to_string(*copy);
}

std::string as_text(std::string_view some) { return to_string(resources(some)); }

// The free thousandths of each card.
Resources with_cards(const std::vector<std::uint32_t>& free, std::string_view more = "") {
  Cards cards;
  for (std::uint32_t i = 0; i < free.size(); ++i) cards.set(i, free[i]);
  return Resources(Resource::of(cards)) + resources(more);
}

TEST(Copy, NeedsEachOfItsAmounts) {
  const CountedShape wanted = copies(1, "cpus:1;mem:64;licences:1");
  EXPECT_EQ(cut(wanted, resources("cpus:1;mem:64;licences:2")),
            as_text("cpus:1;mem:64;licences:1"));
  EXPECT_EQ(cut(wanted, resources("cpus:1;mem:63.999;licences:2")), "no room");
  EXPECT_EQ(cut(wanted, resources("cpus:1;mem:64")), "no room");
}

TEST(Copy, UsesReservationsFirst) {
  EXPECT_EQ(cut(copies(1, "cpus:3;mem:10"), resources("cpus:4;cpus(a):2;mem:10;mem(a):10")),
            as_text("cpus:1;cpus(a):2;mem(a):10"));
}

TEST(Copy, TakesAReservationThatItNamesBeforeOtherAmountsDo) {
  const CountedShape wanted = copies(1, "cpus:1;cpus(a):2");
  EXPECT_EQ(cut(wanted, resources("cpus:4;cpus(a):2")), as_text("cpus:1;cpus(a):2"));
  EXPECT_EQ(cut(wanted, resources("cpus:4;cpus(a):1")), "no room");
}

TEST(Copy, HasRevocableResourcesAndVolumesOnlyIfItNamesThem) {
  const Resources lent = revocable(resources("cpus:2"));
  const Resources data(volume("data", "a"));
  EXPECT_EQ(cut(copies(1, "cpus:1"), lent), "no room");
  EXPECT_EQ(cut(copies(1, "disk:100"), data), "no room");
  EXPECT_EQ(cut(copies(1, "", {.name = Text("s"), .resources = lent + data}), lent + data),
            to_string(lent + data));
}

TEST(Copy, HasThePortsThatItNamesAndSoManyMore) {
  const CountedShape wanted = copies(1, "ports:[101-101]", {.ports = 2});
  EXPECT_EQ(cut(wanted, resources("ports:[100-103]")), as_text("ports:[100-102]"));
  EXPECT_EQ(cut(wanted, resources("ports:[100-101]")), "no room");
  EXPECT_EQ(cut(wanted, resources("ports:[102-110]")), "no room");
}

TEST(Copy, GetsPortsBelow1024Last) {
  const Resources free = resources("ports:[80-80, 443-443, 31000-31000]");
  EXPECT_EQ(cut(copies(1, "", {.ports = 1}), free, 1), as_text("ports:[31000-31000]"));
  EXPECT_EQ(cut(copies(1, "", {.ports = 2}), free), as_text("ports:[80-80, 31000-31000]"));
}

TEST(Copy, GetsOtherPortsInEachTurn) {
  const CountedShape wanted = copies(1, "cpus:1", {.ports = 2});
  const Resources free = resources("cpus:1;ports:[100-102, 106-106]");
  EXPECT_EQ(cut(wanted, free, 1), as_text("cpus:1;ports:[102-102, 106-106]"));
  EXPECT_EQ(cut(wanted, free, 2), as_text("cpus:1;ports:[100-100, 106-106]"));
}

TEST(Copy, TakesThePartOfACardFromTheFullestThatIsEnough) {
  for (const char* const more : {"", "cpus(a):1"}) {
    const Resources free = with_cards({1000, 300, 600, 1000}, more);
    EXPECT_EQ(cut(copies(1, "gpus:0.5"), free), to_string(with_cards({0, 0, 500})));
    EXPECT_EQ(cut(copies(1, "gpus:1.25"), free), to_string(with_cards({1000, 250})));
    EXPECT_EQ(cut(copies(1, "gpus:0.6", {.cards = 2}), free), to_string(with_cards({0, 300, 300})));
    EXPECT_EQ(cut(copies(1, "gpus:2.7"), free), "no room");
  }
}

}  // namespace
}  // namespace meseta::copy_test
