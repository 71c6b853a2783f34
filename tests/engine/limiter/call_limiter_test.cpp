#include "engine/limiter/call_limiter.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/builders/print.hpp"

namespace meseta {
namespace {

using Ruling = CallLimiter::Ruling;
using Words = std::vector<std::uint64_t>;

constexpr Time at_ms(std::int64_t ms) { return Time{} + milliseconds(ms); }

RateLimit limit(const char* principal, std::uint32_t capacity = 10) {
  return {.principal = Text(principal), .interval = milliseconds(100), .capacity = capacity};
}
RateLimits limits(std::vector<RateLimit> of) { return {.limits = std::move(of)}; }

// A limiter with these limits, which numbers the calls it is given from 1.
class Limited {
 public:
  explicit Limited(const RateLimits& limits) { set(limits, at_ms(0)); }

  void set(const RateLimits& limits, Time now) { EXPECT_TRUE(limiter.set(limits, now)); }
  CallLimiter::Caller enter(const char* principal) { return limiter.enter(Text(principal)); }
  CallLimiter::Answer receive(CallLimiter::Caller caller, Time now) {
    return limiter.receive(caller, ++calls_, now);
  }
  Ruling ruling(CallLimiter::Caller caller, Time now) { return receive(caller, now).ruling; }
  // All that is due by now.
  Words take(Time now) {
    Words taken;
    while (const auto call = limiter.take(now)) taken.push_back(*call);
    return taken;
  }
  Words forget(CallLimiter::Caller caller) {
    Words forgotten;
    limiter.forget(caller, forgotten);
    return forgotten;
  }

  CallLimiter limiter;

 private:
  std::uint64_t calls_ = 0;
};

TEST(CallLimiter, WithoutLimitsAllCallsAreServedAtOnce) {
  CallLimiter limiter;
  const auto foo = limiter.enter(Text("foo"));
  const auto none = limiter.enter(Text());
  for (std::uint64_t call = 0; call < 100; ++call) {
    EXPECT_EQ(limiter.receive(foo, call, at_ms(0)).ruling, Ruling::Served);
    EXPECT_EQ(limiter.receive(none, call, at_ms(0)).ruling, Ruling::Served);
  }
  EXPECT_EQ(limiter.next(), std::nullopt);
}

TEST(CallLimiter, CallsThatComeTooFastAreServedInTheirTurnAndInOrder) {
  Limited l(limits({limit("foo")}));
  const auto foo = l.enter("foo");
  EXPECT_EQ(l.receive(foo, at_ms(0)),
            (CallLimiter::Answer{.ruling = Ruling::Served, .turn = at_ms(0), .capacity = 10}));
  EXPECT_EQ(l.receive(foo, at_ms(10)),
            (CallLimiter::Answer{
                .ruling = Ruling::Queued, .turn = at_ms(100), .waiting = 1, .capacity = 10}));
  EXPECT_EQ(l.receive(foo, at_ms(20)).turn, at_ms(200));
  EXPECT_EQ(l.limiter.next(), at_ms(100));
  EXPECT_EQ(l.take(at_ms(99)), Words{});
  EXPECT_EQ(l.take(at_ms(100)), Words{2});
  EXPECT_EQ(l.limiter.next(), at_ms(200));
  EXPECT_EQ(l.take(at_ms(200)), Words{3});
  EXPECT_EQ(l.limiter.next(), std::nullopt);
}

TEST(CallLimiter, ACallWaitsBehindThoseThatWaitEvenIfTheyAreDue) {
  Limited l(limits({limit("foo")}));
  const auto foo = l.enter("foo");
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Served);
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Queued);
  EXPECT_EQ(l.ruling(foo, at_ms(150)), Ruling::Queued);
  EXPECT_EQ(l.take(at_ms(150)), Words{2});
  EXPECT_EQ(l.limiter.next(), at_ms(250));
}

TEST(CallLimiter, ACallThatIsTakenLateMovesThoseBehindIt) {
  Limited l(limits({limit("foo")}));
  const auto foo = l.enter("foo");
  for (int i = 0; i < 3; ++i) (void)l.receive(foo, at_ms(0));
  EXPECT_EQ(l.take(at_ms(290)), Words{2});
  EXPECT_EQ(l.limiter.next(), at_ms(390));
}

TEST(CallLimiter, BeyondTheCapacityCallsAreDropped) {
  Limited l(limits({limit("foo", 2)}));
  const auto foo = l.enter("foo");
  for (int i = 0; i < 3; ++i) (void)l.receive(foo, at_ms(0));
  EXPECT_EQ(l.receive(foo, at_ms(50)),
            (CallLimiter::Answer{
                .ruling = Ruling::Dropped, .turn = kTimeMax, .waiting = 2, .capacity = 2}));
  EXPECT_EQ(l.take(at_ms(100)), Words{2});
  EXPECT_EQ(l.ruling(foo, at_ms(100)), Ruling::Queued);
  EXPECT_EQ(*l.limiter.counters(Text("foo")),
            (CallCounters{.received = 5, .processed = 2, .dropped = 1, .queued = 2}));
}

// docs/reference/rate_limits.md has this example.
TEST(CallLimiter, AtTenASecondAndACapacityOfTwoCallsAreServedLikeThis) {
  Limited l(limits({limit("foo", 2)}));
  const auto foo = l.enter("foo");
  const auto turn = [&](std::int64_t ms) {
    (void)l.take(at_ms(ms));
    return l.receive(foo, at_ms(ms)).turn;
  };
  EXPECT_EQ(turn(0), at_ms(0));
  EXPECT_EQ(turn(50), at_ms(100));
  EXPECT_EQ(turn(60), at_ms(200));
  EXPECT_EQ(turn(70), kTimeMax);  // Dropped.
  EXPECT_EQ(l.take(at_ms(100)), Words{2});
  EXPECT_EQ(turn(110), at_ms(300));
  EXPECT_EQ(l.take(at_ms(200)), Words{3});
  EXPECT_EQ(l.take(at_ms(300)), Words{5});
  EXPECT_EQ(turn(1000), at_ms(1000));
}

TEST(CallLimiter, WithACapacityOf0NobodyWaits) {
  Limited l(limits({limit("foo", 0)}));
  const auto foo = l.enter("foo");
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Served);
  EXPECT_EQ(l.receive(foo, at_ms(99)).ruling, Ruling::Dropped);
  EXPECT_EQ(l.ruling(foo, at_ms(100)), Ruling::Served);
}

TEST(CallLimiter, TenThousandMayWaitUnlessSaidOtherwise) {
  Limited l({.aggregate_default_interval = seconds(1)});
  const auto foo = l.enter("foo");
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Served);
  for (int i = 0; i < 10'000; ++i) EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Queued);
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Dropped);
}

TEST(CallLimiter, AMillionMayWaitAtTheSlowestRate) {
  Limited l({.aggregate_default_interval = hours(1), .aggregate_default_capacity = 1'000'000});
  const auto foo = l.enter("foo");
  for (int i = 0; i < 1'000'000; ++i) (void)l.receive(foo, at_ms(0));
  EXPECT_EQ(l.receive(foo, at_ms(0)).turn, at_ms(0) + hours(1'000'000));
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Dropped);
}

TEST(CallLimiter, FrameworksOfOnePrincipalShareItsLimit) {
  Limited l(limits({limit("foo")}));
  const auto one = l.enter("foo");
  const auto other = l.enter("foo");
  EXPECT_EQ(l.ruling(one, at_ms(0)), Ruling::Served);
  EXPECT_EQ(l.ruling(other, at_ms(0)), Ruling::Queued);
}

TEST(CallLimiter, PrincipalsThatAreNotListedShareTheAggregateDefault) {
  Limited l({.limits = {limit("foo")}, .aggregate_default_interval = milliseconds(100)});
  const auto foo = l.enter("foo");
  const auto bar = l.enter("bar");
  const auto none = l.enter("");
  EXPECT_EQ(l.ruling(bar, at_ms(0)), Ruling::Served);
  EXPECT_EQ(l.ruling(none, at_ms(0)), Ruling::Queued);
  EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Served);
}

TEST(CallLimiter, WithoutAnAggregateDefaultPrincipalsThatAreNotListedHaveNoLimit) {
  Limited l(limits({limit("foo")}));
  const auto bar = l.enter("bar");
  for (int i = 0; i < 100; ++i) EXPECT_EQ(l.ruling(bar, at_ms(0)), Ruling::Served);
}

TEST(CallLimiter, APrincipalThatIsListedWithoutARateHasNoLimitAndItsCapacityMeansNothing) {
  Limited l({.limits = {{.principal = Text("foo"), .capacity = 0}},
             .aggregate_default_interval = milliseconds(100)});
  const auto foo = l.enter("foo");
  for (int i = 0; i < 100; ++i) EXPECT_EQ(l.ruling(foo, at_ms(0)), Ruling::Served);
}

TEST(CallLimiter, OfSeveralQueuesTheOneThatWasDueFirstIsServedFirst) {
  Limited l(limits({limit("foo"), limit("bar")}));
  const auto foo = l.enter("foo");
  const auto bar = l.enter("bar");
  (void)l.receive(foo, at_ms(10));
  (void)l.receive(bar, at_ms(10));
  (void)l.receive(bar, at_ms(20));  // 3
  (void)l.receive(foo, at_ms(30));  // 4, due at the same instant.
  EXPECT_EQ(l.take(at_ms(110)), (Words{3, 4}));
}

TEST(CallLimiter, WhatIsForgottenIsNotServedAndCostsThoseBehindItNothing) {
  Limited l(limits({limit("foo")}));
  const auto one = l.enter("foo");
  const auto other = l.enter("foo");
  for (int i = 0; i < 3; ++i) (void)l.receive(one, at_ms(0));  // 2 and 3 wait.
  (void)l.receive(other, at_ms(0));                            // 4
  (void)l.receive(one, at_ms(0));                              // 5
  EXPECT_EQ(l.forget(one), (Words{2, 3, 5}));
  EXPECT_EQ(l.take(at_ms(100)), Words{4});
  EXPECT_EQ(l.limiter.next(), std::nullopt);
  EXPECT_EQ(*l.limiter.counters(Text("foo")),
            (CallCounters{.received = 5, .processed = 2, .forgotten = 3}));
}

TEST(CallLimiter, WhoComesBackGoesOnAtThePaceOfItsLimit) {
  Limited l(limits({limit("foo")}));
  auto foo = l.enter("foo");
  (void)l.receive(foo, at_ms(0));
  (void)l.forget(foo);
  l.limiter.leave(foo);
  foo = l.enter("foo");
  EXPECT_EQ(l.receive(foo, at_ms(10)).turn, at_ms(100));
}

TEST(CallLimiter, CountersAreThereWhileThePrincipalHasAFramework) {
  Limited l(limits({limit("foo")}));
  EXPECT_EQ(l.limiter.counters(Text("foo")), nullptr);
  const auto one = l.enter("foo");
  const auto other = l.enter("foo");
  (void)l.receive(one, at_ms(0));
  l.limiter.leave(one);
  EXPECT_EQ(l.limiter.counters(Text("foo"))->received, 1U);
  l.limiter.leave(other);
  EXPECT_EQ(l.limiter.counters(Text("foo")), nullptr);
  (void)l.enter("foo");
  EXPECT_EQ(*l.limiter.counters(Text("foo")), CallCounters{});
}

TEST(CallLimiter, CountersGoByTheNameOfThePrincipal) {
  CallLimiter limiter;
  for (const char* name : {"foo", "", "bar"}) (void)limiter.enter(Text(name));
  std::vector<std::string> names;
  limiter.for_each([&](const Text& name, const CallCounters&) { names.push_back(name.str()); });
  EXPECT_EQ(names, (std::vector<std::string>{"", "bar", "foo"}));
}

TEST(CallLimiterDeathTest, TimeThatRunsBackwardsIsABug) {
  Limited l(limits({limit("foo")}));
  const auto foo = l.enter("foo");
  (void)l.receive(foo, at_ms(100));
  EXPECT_DEATH((void)l.receive(foo, at_ms(99)), "last_now_ <= now");
  EXPECT_DEATH((void)l.limiter.take(at_ms(99)), "last_now_ <= now");
  EXPECT_DEATH((void)l.limiter.set({}, at_ms(99)), "last_now_ <= now");
}

TEST(CallLimiterDeathTest, WhoHasLeftDoesNotCall) {
  CallLimiter limiter;
  const auto foo = limiter.enter(Text("foo"));
  limiter.leave(foo);
  EXPECT_DEATH((void)limiter.receive(foo, 1, at_ms(0)), "principal != nullptr");
  EXPECT_DEATH(limiter.leave(foo), "principal != nullptr");
}

TEST(CallLimiterDeathTest, WhoLeavesHasNothingWaiting) {
  Limited l(limits({limit("foo")}));
  const auto foo = l.enter("foo");
  (void)l.receive(foo, at_ms(0));
  (void)l.receive(foo, at_ms(0));
  EXPECT_DEATH(l.limiter.leave(foo), "calls.size == 0");
}

}  // namespace
}  // namespace meseta
