#include "backends/linux/containers/launcher/image_health.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "backends/linux/containers/common/health_words.hpp"

namespace meseta {
namespace {

using ::testing::ElementsAre;

std::vector<std::string> health_words_in_json(const std::string& config) {
  return health_words_of(parse_json(config).value());
}

TEST(ImageHealth, RunsTheCommandAsDockerDoes) {
  const auto command_of = [](const std::string& config) {
    return ImageHealth(health_words_in_json(config), {}, {}).command();
  };

  EXPECT_THAT(command_of(R"({"Healthcheck": {"Test": ["CMD", "a", "b c"]}})"),
              ElementsAre("a", "b c"));
  EXPECT_THAT(command_of(R"({"Healthcheck": {"Test": ["CMD-SHELL", "a b"]}})"),
              ElementsAre("/bin/sh", "-c", "a b"));
  EXPECT_THAT(
      command_of(R"({"Shell": ["bash", "-ec"], "Healthcheck": {"Test": ["CMD-SHELL", "a"]}})"),
      ElementsAre("bash", "-ec", "a"));
  for (const char* const none :
       {"{}", R"({"Healthcheck": null})", R"({"Healthcheck": {"Test": ["NONE"]}})",
        R"({"Healthcheck": {"Test": ["CMD"]}})", R"({"Healthcheck": {"Test": "a"}})"})
    EXPECT_TRUE(health_words_in_json(none).empty()) << none;
}

TEST(ImageHealth, TheTaskReplacesOnlyTheNumbersThatItNames) {
  const auto words = health_words_in_json(
      R"({"Healthcheck": {"Test": ["CMD", "a"], "Interval": 7000000000, "Timeout": 2000000000}})");
  const std::vector<std::string> replacements{"0", "9000000000", "0", "0", "0"};
  ImageHealth health(words, replacements, {});

  EXPECT_EQ(health.record_result(true, {}), true);

  EXPECT_EQ(health.next_run(), Time{} + seconds(7));
  EXPECT_EQ(health.timeout(), seconds(9));
}

RC_GTEST_PROP(ImageHealth, IsNeverUnhealthySoonerThanInDockerNorMuchLater, ()) {
  const auto draw = [](std::int64_t first, std::int64_t end) {
    return *rc::gen::resize(100, rc::gen::inRange(first, end));
  };
  const Duration interval = seconds(draw(1, 100));
  const Duration grace = seconds(draw(0, 300));
  const std::int64_t retries = draw(1, 6);
  const bool was_healthy = draw(0, 2) == 0;
  ImageHealth health({std::to_string(interval.ns), "0", std::to_string(grace.ns), "0",
                      std::to_string(retries), "a"},
                     {}, {});
  if (was_healthy) RC_ASSERT(health.record_result(true, {}).value_or(false));

  Time now = health.next_run();
  while (!health.record_result(false, now).has_value()) now = health.next_run();

  const Duration first = was_healthy ? interval : std::max(interval, grace);
  const Time in_docker = Time{} + first + interval * (retries - 1);
  RC_ASSERT(now.ns >= in_docker.ns);
  RC_ASSERT(now.ns <= (in_docker + seconds(5) * retries).ns);
  RC_ASSERT(!health.record_result(false, health.next_run()).has_value());
  RC_ASSERT(health.record_result(true, health.next_run()).value_or(false));
}

}  // namespace
}  // namespace meseta
