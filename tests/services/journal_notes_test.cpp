#include "services/history/journal_notes.hpp"

#include <gtest/gtest.h>

#include "services/state_encoding.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services::journal_notes_test {
namespace {

constexpr const char* kMemory = "Memory limit exceeded: Requested: 512MB Maximum Used: 513MB";

// The instance with this launch number is killed for memory, and the next one is launched.
void kill_for_memory(Service& web, std::uint64_t launch, Time at) {
  const Instance ended{.task = task_name("web", launch)};
  const StatusUpdate status{.state = TaskState::Failed,
                            .reason = StatusReason::ContainerLimitationMemory,
                            .message = Text(kMemory)};
  note_end(web, ended, cause_of_end(ended, status), true, at);
  note_launch(web, {.task = task_name("web", launch + 1)});
}

TEST(Journal, CountsTheEndsOfTheLastHourForTheInstanceThatHasReplacedThem) {
  State state;
  Service& web = ready_service(state, spec_of("web", 1));
  for (const int launch : {1, 2, 3, 4})
    kill_for_memory(web, launch, Time{} + minutes(launch == 1 ? 0 : 90 + launch));
  const RestartCount* const count = web.journal.count_of(5);
  ASSERT_NE(count, nullptr);
  EXPECT_EQ(count->restarts, 4);
  EXPECT_EQ(web.journal.last_end(count->first, Time{} + hours(2)),
            "killed for memory at 512 MB, 3 times in an hour");
  EXPECT_EQ(web.journal.last_end(count->first, Time{} + hours(9)), "killed for memory at 512 MB");
  EXPECT_EQ(web.journal.memory_kills, 4);
}

TEST(Journal, IsBoundedAndKeepsADeploymentBesideManyFailedChecks) {
  State state;
  Service& web = ready_service(state, spec_of("web", 1));
  for (int launch = 1; launch <= 200; ++launch) {
    kill_for_memory(web, launch, {});
    note_event(web, {.kind = "check", .text = std::to_string(launch) + std::string(1'000, 'x')});
  }
  EXPECT_EQ(web.journal.last_end(0, {}),
            "killed for memory at 512 MB, at least 50 times in an hour");
  EXPECT_EQ(web.journal.restarts, 200);
  EXPECT_EQ(web.journal.events.size(), Journal::kEventsMax);
  EXPECT_EQ(web.journal.events.front().text, "starts with version 1");
  EXPECT_EQ(web.journal.events.back().text.size(), Journal::kTextSizeMax + 3);
  EXPECT_EQ(oldest_encoding_of(state), kNamespacesEncoding);
}

}  // namespace
}  // namespace meseta::services::journal_notes_test
