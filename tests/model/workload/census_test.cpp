#include "model/workload/census.hpp"

#include <gtest/gtest.h>

#include <utility>
#include <vector>

namespace meseta {
namespace {

TEST(Census, AWithdrawnTaskIsNoLongerPending) {
  Census census(2);
  census.submitted(1);
  census.submitted(1);
  census.withdrawn(1, seconds(5));

  for (const Census::Counts& counts : {census.total(), census.of(1)}) {
    EXPECT_EQ(counts.pending, 1U);
    EXPECT_EQ(counts.withdrawn, 1U);
    EXPECT_EQ(counts.ended(), 0U);
  }
}

TEST(Census, IsStuckIfEachBusyFrameworkIs) {
  Census census(3);
  EXPECT_FALSE(census.stuck());  // It is over.
  census.busy(0, true);
  census.busy(1, true);
  census.stuck(0, true);
  EXPECT_FALSE(census.stuck());
  census.stuck(1, true);
  EXPECT_TRUE(census.stuck());
  census.busy(1, false);
  EXPECT_TRUE(census.stuck());
  census.busy(0, false);
  EXPECT_FALSE(census.stuck());
  EXPECT_TRUE(census.over());
}

TEST(Census, KnowsAFrameworkUnderAllItsIds) {
  Census census(2);
  census.subscribed(1, {1, 7});
  census.subscribed(1, {2, 0});
  ASSERT_NE(census.find({1, 7}), nullptr);
  EXPECT_EQ(*census.find({1, 7}), 1U);
  EXPECT_EQ(*census.find({2, 0}), 1U);
  EXPECT_EQ(census.find({1, 8}), nullptr);
}

TEST(Census, HasTheFirstReasonForARemoval) {
  Census census(2);
  census.removed(1, Text("Framework has been removed"));
  census.removed(1, Text("again"));
  ASSERT_EQ(census.removals().size(), 1U);
  EXPECT_EQ(census.removals()[0].reason.view(), "Framework has been removed");
}

}  // namespace
}  // namespace meseta
