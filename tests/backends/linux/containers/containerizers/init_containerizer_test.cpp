// The rules for all containerizers (containerizer.hpp) that the tests of launchers do not cover.
#include "backends/linux/containers/containerizers/init_containerizer.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <filesystem>
#include <optional>
#include <string>
#include <thread>

#include "tests/backends/linux/container_props.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

using How = ContainerEnd::How;

class InitContainerizerTest : public testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::create_directories(work_.path("runs/c1"));
    ASSERT_TRUE(folder_
                    .make({.sandbox = work_.path("runs/c1"),
                           .containerizer = "process",
                           .outlives_agent = true})
                    .has_value());
  }
  void TearDown() override {
    containerizer_.forget("c1");
    if (folder_.exists()) containerizer_.destroy_now(folder_);
    EXPECT_EQ(count_processes(seconds_), 0);
  }

  void launch() {
    const ContainerConfig config{.id = "c1", .sandbox = work_.path("runs/c1")};
    Preparation prepared = containerizer_.prepare(config);
    ASSERT_EQ(prepared.answer, Preparation::Answer::Accepted) << prepared.reason;
    ContainerLaunch launch{.container = config, .folder = folder_};
    launch.command.argv = {"/bin/sleep", seconds_};
    launch.survival = {.agent_lock = work_.path("lock"), .timeout = minutes(1)};
    containerizer_.launch(std::move(launch), std::move(prepared.plan), callbacks());
    wait();
  }
  Containerizer::Callbacks callbacks() {
    return {.progress = [](const ContainerSteps&) {}, .started = [this] { ++starts_; }};
  }
  void wait() {
    containerizer_.wait("c1", [this](const ContainerEnd& end) { end_ = end; });
  }
  template <class Done>
  void run_until(const Done& done) {
    for (int i = 0; i < 1'000 && !done(); ++i) reactor_.run_for(milliseconds(10));
    ASSERT_TRUE(done());
  }

  const TempFolder work_;
  const TaskFolder folder_{work_.path(), {1, 2}, Text("t")};
  const std::string seconds_ = std::to_string(20'000'000 + getpid());  // Identifies its process.
  Reactor reactor_;
  InitContainerizer containerizer_{reactor_, "process", MESETA_INIT, *Isolation::make("", {})};
  int starts_ = 0;
  std::optional<ContainerEnd> end_;
};

// The reactor does not run here, so it has not heard from the thread that has started the init.
TEST_F(InitContainerizerTest, AContainerIsDescribedAsSoonAsItsProgramRuns) {
  launch();
  for (int i = 0; i < 6'000 && !InitFolder(folder_.path()).pid(); ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  const auto status = containerizer_.known_status("c1");
  ASSERT_TRUE(status.has_value());
  EXPECT_EQ(status->pid, InitFolder(folder_.path()).pid());
  std::optional<bool> is_measured;
  containerizer_.usage({"c1"}, [&](const auto& usages) { is_measured = usages[0].has_value(); });
  run_until([&] { return is_measured.has_value(); });
  EXPECT_EQ(is_measured, true);
}

TEST_F(InitContainerizerTest, AContainerCanBeDestroyedWhileItIsLaunched) {
  launch();
  int destroyed = 0;
  for (int i = 0; i < 2; ++i) {
    containerizer_.destroy(folder_, [&](const ContainerSteps&) {
      EXPECT_TRUE(end_.has_value()) << "destroyed before its end was told";
      ++destroyed;
    });
  }
  run_until([&] { return destroyed == 2; });
  EXPECT_TRUE(end_->killed);
  EXPECT_FALSE(folder_.exists());
  EXPECT_EQ(count_processes(seconds_), 0);
}

TEST_F(InitContainerizerTest, AContainerThatWasForgottenWhileItWasLaunchedCanBeRecovered) {
  launch();
  containerizer_.forget("c1");
  reactor_.run_for(milliseconds(100));
  EXPECT_EQ(starts_, 0);
  EXPECT_FALSE(end_.has_value());

  containerizer_.recover(folder_, callbacks());
  wait();
  run_until([&] { return starts_ == 1; });
  containerizer_.kill("c1", {});
  run_until([&] { return end_.has_value(); });
  EXPECT_TRUE(end_->killed);
  EXPECT_EQ(end_->how, How::Signaled);
}

TEST_F(InitContainerizerTest, AnEndIsRecoveredUntilTheContainerIsDestroyed) {
  launch();
  run_until([&] { return starts_ == 1; });
  containerizer_.kill("c1", seconds(10));
  run_until([&] { return end_.has_value(); });
  for (const How how : {How::Signaled, How::NotFound}) {
    end_.reset();
    containerizer_.recover(folder_, callbacks());
    wait();
    run_until([&] { return end_.has_value(); });
    EXPECT_EQ(end_->how, how);
    containerizer_.destroy_now(folder_);
  }
  EXPECT_EQ(starts_, 1);
}

TEST_F(InitContainerizerTest, VerbsAboutAnUnknownContainerAnswer) {
  int answers = 0;
  wait();
  containerizer_.kill("c1", {});
  containerizer_.update("c1", {});
  containerizer_.check("c1", {}, {}, [&](auto value) { answers += value ? 0 : 1; });
  containerizer_.usage({"c1"}, [&](const auto& usage) { answers += usage.at(0) ? 0 : 1; });
  containerizer_.status({"c1"}, [&](const auto& status) { answers += status.at(0) ? 0 : 1; });
  EXPECT_EQ(answers, 0) << "a callback came before the verb returned";
  run_until([&] { return answers == 3 && end_.has_value(); });
  EXPECT_EQ(end_->how, How::NotFound);
}

}  // namespace
}  // namespace meseta
