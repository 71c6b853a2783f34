// Checks the offer diagnosis in random histories.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <vector>

#include "tests/engine/allocator/allocator_pair.hpp"

namespace meseta::why_property_test {
namespace {

rc::Gen<std::vector<Step>> steps() {
  const auto number = rc::gen::inRange<std::uint32_t>(0, 60);
  return rc::gen::scale(1.5, rc::gen::container<std::vector<Step>>(rc::gen::construct<Step>(
                                 rc::gen::inRange<std::uint32_t>(0, 46), number, number, number)));
}

void expect_equal(const AllocatorStats& a, const AllocatorStats& b) {
  RC_ASSERT(a.runs == b.runs);
  RC_ASSERT(a.visits == b.visits);
  RC_ASSERT(a.grants == b.grants);
  RC_ASSERT(a.filters == b.filters);
}

// One allocator gets a query after each step, the other one none. Their grants must not differ.
void compare(const std::vector<Step>& steps, const AllocatorPair::Given& given) {
  AllocatorPair asked(given);
  AllocatorPair silent(given);
  for (const Step& step : steps) {
    asked.apply(step);
    silent.apply(step);
    asked.check_diagnosis(step.a, step.b);
    asked.check();
    expect_equal(asked.stats(), silent.stats());
  }
  asked.advance(seconds(12));
  silent.advance(seconds(12));
  expect_equal(asked.stats(), silent.stats());
}

RC_GTEST_PROP(WhyProperty, WhatStandsInTheWayIsWhatTheOracleFindsAndAskingChangesNothing, ()) {
  const auto batch = *rc::gen::element<std::optional<Duration>>(
      std::nullopt, Duration{}, milliseconds(10), kAllocationBatchMax);
  compare(*steps(), {.batch = batch});
}

RC_GTEST_PROP(WhyProperty, AlsoWithoutASmallestOfferAndWithAnIntervalLongerThanRefusals, ()) {
  compare(*steps(), {.interval = milliseconds(2300), .smallest = {}});
}

RC_GTEST_PROP(WhyProperty, AlsoWhereNoOfferIsGreaterThanTheGreatest, ()) {
  const auto batch = *rc::gen::element<std::optional<Duration>>(std::nullopt, milliseconds(10));
  compare(*steps(), {.batch = batch, .max_offer = "cpus:1;mem:200"});
}

RC_GTEST_PROP(WhyProperty, AlsoWithQuotas, ()) {
  const auto batch = *rc::gen::element<std::optional<Duration>>(std::nullopt, milliseconds(10));
  const std::string max_offer = *rc::gen::element<std::string>("", "cpus:2", "cpus:1;mem:200");
  compare(*steps(), {.batch = batch, .quotas = true, .max_offer = max_offer});
}

TEST(WhyHistory, AVolumeCountsForARoleWhileOneOfItsHoldersIsNotBlocked) {
  compare({{43, 3, 0, 0},   // A second passes.
           {0, 1, 0, 0},    // An agent with a shared volume of `a`,
           {8, 0, 32, 32},  // a framework in `e`,
           {0, 0, 0, 0},    // and another such agent.
           {43, 3, 0, 0},   // Both are offered.
           {8, 23, 22, 2},  // A framework in `a`.
           {42, 0, 0, 0},   // The offers are taken back.
           {8, 2, 5, 44},   // A framework in `a/b`.
           {43, 0, 0, 0},   // It is offered a volume.
           {20, 10, 0, 0},  // `e` declines a part of that agent.
           {43, 15, 0, 0},  // `a` is offered this part, with the same volume.
           {0, 2, 0, 32}},  // An agent from which `a` is excluded.
          {.interval = milliseconds(2300), .smallest = {}});
}

}  // namespace
}  // namespace meseta::why_property_test
