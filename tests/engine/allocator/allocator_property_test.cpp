// Compares the incremental allocator with a simple model.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <vector>

#include "tests/engine/allocator/allocator_pair.hpp"

namespace meseta {
namespace {

rc::Gen<std::vector<Step>> steps() {
  const auto number = rc::gen::inRange<std::uint32_t>(0, 60);
  return rc::gen::scale(3, rc::gen::container<std::vector<Step>>(rc::gen::construct<Step>(
                               rc::gen::inRange<std::uint32_t>(0, 48), number, number, number)));
}

void compare(const std::vector<Step>& steps, const AllocatorPair::Given& given) {
  AllocatorPair pair(given);
  for (const Step& step : steps) {
    pair.apply(step);
    pair.check();
  }
  pair.pause(false);
  pair.advance(seconds(12));
  pair.check();
}

RC_GTEST_PROP(AllocatorProperty, GrantsAreThoseOfTheOracleAndNoneIsPossibleBeforeTheNextRun, ()) {
  compare(*steps(), {});
}

RC_GTEST_PROP(AllocatorProperty, AlsoWithoutASmallestOfferAndWithAnIntervalLongerThanRefusals, ()) {
  compare(*steps(), {.interval = milliseconds(2300), .smallest = {}});
}

RC_GTEST_PROP(AllocatorProperty, AlsoWhereWhatComesFreeIsOfferedBeforeTheInterval, ()) {
  const Duration batch = *rc::gen::element(Duration{}, milliseconds(10), kAllocationBatchMax);
  compare(*steps(), {.batch = batch});
}

RC_GTEST_PROP(AllocatorProperty, AlsoWhereNoOfferIsGreaterThanTheGreatest, ()) {
  const auto batch = *rc::gen::element<std::optional<Duration>>(std::nullopt, milliseconds(10));
  compare(*steps(), {.batch = batch, .max_offer = "cpus:1;mem:200"});
}

RC_GTEST_PROP(AllocatorProperty, AlsoWithQuotas, ()) {
  const auto batch = *rc::gen::element<std::optional<Duration>>(std::nullopt, milliseconds(10));
  const std::string max_offer = *rc::gen::element<std::string>("", "cpus:2", "cpus:1;mem:200");
  compare(*steps(), {.batch = batch, .quotas = true, .max_offer = max_offer});
}

// A history found by a property test: an agent that was released before becomes ready at an instant
// of the grid, and another one is released at the same time. The run is for both of them.
TEST(AllocatorHistory, WhoCameFreeBeforeTheIntervalsInstantIsInTheBatch) {
  AllocatorPair pair({.batch = milliseconds(10), .quotas = true});
  for (const Step& step : std::initializer_list<Step>{{35, 0, 1, 0},    // A guarantee.
                                                      {8, 0, 1, 1},     // A framework without one.
                                                      {41, 0, 0, 0},    // Paused.
                                                      {0, 0, 1, 1},     // An agent,
                                                      {43, 3, 0, 0},    // and a second later
                                                      {41, 1, 0, 0},    // no longer paused
                                                      {0, 1, 41, 0},    // another one.
                                                      {34, 0, 0, 0},    // A run.
                                                      {0, 0, 0, 0}}) {  // The first has more.
    pair.apply(step);
    pair.check();
  }
  pair.advance(seconds(12));
  pair.check();
}

// The role that makes the agent's volume worth an offer comes after the role that makes a run due.
TEST(AllocatorHistory, ARunForASubscriptionIsForTheAgentsThatItsLastRoleCanUse) {
  compare({{0, 1, 16, 0},   // An agent with GPUs,
           {0, 0, 0, 0},    // and one without. Both have a shared volume.
           {8, 40, 20, 6},  // A framework that knows neither.
           {34, 0, 0, 0},   // A run.
           {8, 54, 7, 24},  // It knows both, and takes any offer in a new, suppressed role.
           {20, 0, 0, 0}},  // It declines.
          {});
}

TEST(AllocatorHistory, AlsoIfAnotherFrameworkDeclinesThatAgent) {
  compare({{8, 17, 32, 0},   // A framework that has suppressed its role.
           {0, 0, 0, 0},     // An agent with a shared volume.
           {8, 0, 1, 2},     // A framework that cannot have the volume.
           {34, 0, 0, 0},    // A run.
           {0, 1, 0, 0},     // Another agent.
           {8, 17, 33, 52},  // The first wants offers, and takes any in a new, suppressed role.
           {20, 0, 0, 0}},   // The second declines.
          {});
}

// No call tells the time between the end of the refusal and the subscription that makes the rest of
// the agent worth an offer. So the run for this refusal is still due.
TEST(AllocatorHistory, ARefusalThatEndedOnAFullAgentMakesARunDueAfterALowerMinimum) {
  compare({{3, 37, 49, 1},     // An agent.
           {47, 2, 17, 47},    // Time passes,
           {46, 40, 45, 16},   // and more.
           {10, 27, 29, 25},   // A framework with four roles
           {45, 8, 43, 56},    // is offered four parts,
           {46, 14, 58, 16},   // and later
           {26, 41, 48, 1},    // refuses one until the next interval.
           {9, 23, 46, 7},     // Another framework
           {46, 38, 16, 52},   // is offered all but 24 MB. The refusal ends.
           {8, 36, 49, 4},     // A third takes any offer in a suppressed role.
           {29, 18, 37, 44}},  // The second declines.
          {.max_offer = "cpus:1;mem:200"});
}

// Nothing was left to examine after the refusal, so the released resources wait for the next
// instant of the grid, although a new agent makes a run due at this one.
TEST(AllocatorHistory, ARefusalByAllMakesNoRunDue) {
  compare({{8, 0, 7, 1},    // A framework
           {0, 1, 0, 50},   // and an agent.
           {34, 0, 0, 0},   // A run.
           {20, 0, 0, 0},   // It launches a task and refuses the rest.
           {43, 57, 0, 0},  // At the next instant of the grid
           {30, 0, 0, 0},   // the task ends,
           {0, 0, 0, 0}},   // and another agent comes.
          {});
}

}  // namespace
}  // namespace meseta
