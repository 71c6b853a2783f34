#include "backends/linux/daemon/transport/registration_size.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta {
namespace {

// One framework, two statuses and two completed tasks, each of a little more than 1,000 bytes.
RegisterAgent registration_fitted_to(std::size_t bytes) {
  const Text large(std::string(1'000, 'x'));
  const auto owner = make_ref(FrameworkInfo{.payload = large});
  RegisterAgent message;
  for (const char* const name : {"older", "newer"}) {
    const auto task = make_ref(TaskInfo{.name = Text(name), .payload = large});
    message.tasks.push_back(
        {.task = task, .details = make_ref(StatusDetails{.known = large}), .owner = owner});
    message.completed.push_back({.task = task});
  }
  fit_registration(message, bytes);
  return message;
}

TEST(RegistrationSize, TheOldestCompletedTaskGoesFirst) {
  EXPECT_EQ(registration_fitted_to(5'500).completed.size(), 2U);
  const RegisterAgent message = registration_fitted_to(4'500);
  ASSERT_EQ(message.completed.size(), 1U);
  EXPECT_EQ(message.completed[0].task->name, Text("newer"));
  EXPECT_TRUE(message.tasks[1].details);
}

TEST(RegistrationSize, DetailsGoBeforeFrameworksAndTasksNever) {
  const RegisterAgent message = registration_fitted_to(2'500);
  EXPECT_TRUE(message.tasks[0].details);
  EXPECT_FALSE(message.tasks[1].details);
  EXPECT_TRUE(message.tasks[1].owner);
  const RegisterAgent least = registration_fitted_to(0);
  EXPECT_FALSE(least.tasks.at(1).owner);
  EXPECT_EQ(least.tasks.at(1).task->payload.size(), 1'000U);
}

}  // namespace
}  // namespace meseta
