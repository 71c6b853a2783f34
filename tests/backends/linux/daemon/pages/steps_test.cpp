#include "backends/linux/daemon/pages/steps.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta {
namespace {

TEST(Steps, AddedStepsRunBeforeOlderOnes) {
  Steps steps;
  std::string said;
  const auto say = [&](char c) { return [&said, c] { said += c; }; };
  steps.add([&, times = 2]() mutable {
    said += '(';
    steps.once(say('a'));
    steps.once(say('b'));
    return --times > 0;
  });
  steps.once([&] {
    said += '[';
    steps.once(say('c'));
  });
  steps.once(say('d'));
  int done = 0;
  for (; !steps.done(); ++done) steps.run_next();
  EXPECT_EQ(said, "(ab(ab[cd");
  EXPECT_EQ(done, 9);
}

class WorkClock final : public Clock {
 public:
  [[nodiscard]] Time now() const override { return time; }
  void wake(Time) override {}
  [[nodiscard]] Time local(NodeId, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId, Time local) const override { return local; }
  Time time;
};

TEST(Steps, RunForASpanButAtLeastOne) {
  WorkClock clock;
  Steps steps;
  for (int i = 0; i < 5; ++i) steps.once([&clock] { clock.time = clock.time + milliseconds(10); });
  steps.run_for({}, clock);
  EXPECT_EQ(clock.now(), Time{} + milliseconds(10));
  steps.run_for(milliseconds(15), clock);
  EXPECT_EQ(clock.now(), Time{} + milliseconds(30));
  steps.run_for(seconds(1), clock);
  EXPECT_TRUE(steps.done());
}

}  // namespace
}  // namespace meseta
