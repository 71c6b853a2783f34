#include "harness/tasks/simulated_tasks.hpp"

#include <gtest/gtest.h>

#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/v0/raw_fields.hpp"
#include "backends/sim/world.hpp"
#include "engine/agent/agent.hpp"
#include "engine/resources/text_form.hpp"
#include "harness/world/live_world.hpp"
#include "model/reader/external_section.hpp"
#include "model/reader/reader.hpp"
#include "text/file.hpp"

namespace meseta::harness {
namespace {

constexpr std::uint32_t kPlayedAgents = 3;
constexpr const char* kPlayedScenario = R"(
name: played
cluster:
  - {name: rack, count: 3, resources: "cpus:12;mem:4096"}
external:
  tasks:
    - {name: ".*[0-2]", start: 3s, duration: 20s, fail: 50%}
    - {name: ".*[3-6]", duration: 2s}
)";

constexpr std::array kPlayedFaults{"lose, for: 10s",
                                   "crash, for: 10s",
                                   "crash, for: 3m",
                                   "restart",
                                   "reboot",
                                   "pause, for: 10s",
                                   "reformat, for: 5s",
                                   "cut_off, for: 2m",
                                   "crash_in_write, for: 10s",
                                   "hung_disk, for: 10s",
                                   "fail_launches, size: 30%, for: 20s",
                                   "hung_launches, for: 70s",
                                   "kill_tasks, size: 30%",
                                   "unseen_tasks, for: 30s",
                                   "hung_kills, for: 30s",
                                   "stray_kills, size: 50%, for: 30s"};

// A framework that launches and kills at random, and an observer that checks what it hears.
class PlayedRun final : public FrameworkObserver, public RemoteSession {
 public:
  explicit PlayedRun(std::uint64_t seed, std::int64_t speed = 1)
      : choices_(seed),
        live_(*parse_scenario(kPlayedScenario, "played.yaml", {}, files_), real_,
              {.seed = seed, .speed_milli = speed * 1000}) {
    live_.assemble();
    const auto interpose = [this](Transport& outer) -> Transport& {
      return live_.interpose(outer);
    };
    played_ = *SimulatedTasks::create(
        {live_.world(), live_.loop(), live_.launcher(), live_.externals(), interpose}, seed, this);
    live_.begin();
    session_ = live_.router().accept(*this, live_.leader().node);
    call(Subscribe{.info = make_ref(FrameworkInfo{.name = Text("random"),
                                                  .user = Text("nobody"),
                                                  .roles = {Text("*")},
                                                  .checkpoint = seed % 3 != 0})});
  }

  template <class Call>
  void call(Call message) {
    live_.router().deliver(session_, live_.loop().dispatcher().bodies().make(std::move(message)));
  }

  void use_offers() {
    for (const Offer& offer : std::exchange(offers_, {})) launch(offer);
  }

  void suffer(Duration span) {
    for (const Time end = live_.now() + span; live_.now() < end; wait(seconds(1))) {
      use_offers();
      if (!living.empty())
        call(Kill{.task = std::next(living.begin(), below(living.size()))->first});
      if (below(8) != 0) continue;
      const std::string kind = kPlayedFaults[below(kPlayedFaults.size())];
      const std::string host = world().cast().agent(below(kPlayedAgents))->hostname.str();
      auto fault =
          read_external_fault("{kind: " + kind + ", agents: " + host + "}", live_.scenario());
      ASSERT_TRUE(fault) << fault.error().message;
      fault->cluster.at = milliseconds(below(20));  // While the launches are under way.
      fault->cluster.heal = fault->heal;
      ASSERT_TRUE(live_.inject(fault->cluster));
    }
    live_.heal_all();
  }

  void wait(Duration span) {
    for (const Time end = live_.now() + span; live_.now() < end;) {
      real_.advance(real_.now() + milliseconds(100));
      static_cast<void>(live_.turn());
      for (const Ack& ack : std::exchange(acks_, {})) call(ack);
    }
  }

  [[nodiscard]] const World& world() const { return live_.world(); }

  std::map<Text, TaskState> living;
  std::map<Text, TaskState> ended;

 private:
  int below(std::size_t bound) {
    return static_cast<int>(choices_.below(bound, Site("test"), 0, ++draws_));
  }

  void launch(const Offer& offer) {
    const std::string name = std::to_string(++launches_);
    std::string id;
    std::string payload;
    api::v0::append_bytes(id, 1, name);
    api::v0::append_bytes(payload, 1, name);
    api::v0::append_bytes(payload, 2, id);
    const Resources needs = *parse_resources("cpus:1;mem:32");
    TaskInfo task{.name = Text(name),
                  .agent = offer.agent,
                  .resources = make_ref(needs),
                  .role = offer.role,
                  .command = below(2) == 0,
                  .payload = Text(payload)};
    if (!task.command) {
      task.executor = make_ref(ExecutorInfo{
          .name = Text(below(2) == 0 ? "a" : "b"), .resources = needs, .custom = true});
    }
    call(launch_on({offer.id}, {make_ref(std::move(task))}, Duration{}));
  }

  void send(const Body& message) override {
    if (message.is<Offers>()) {
      for (const Offer& offer : message.as<Offers>().offers) offers_.push_back(offer);
    }
    if (!message.is<UpdateForward>()) return;
    const StatusUpdate& status = message.as<UpdateForward>().status;
    if (!status.uuid.valid()) return;
    acks_.push_back({status.agent, status.task, status.uuid});
    if (!is_terminal(status.state)) return;
    EXPECT_FALSE(living.contains(status.task)) << status.task.str() << ": " << status.message.str();
    if (status.source == StatusSource::Executor) {
      EXPECT_EQ(ended[status.task], status.state) << status.task.str();
    }
  }
  void closed() override {}

  void on_task_state(const Task& task, TaskState state) override {
    EXPECT_FALSE(ended.contains(task.id)) << task.id.str();
    EXPECT_EQ(living.contains(task.id), state != TaskState::Staging) << task.id.str();
    living.erase(task.id);
    (is_terminal(state) ? ended : living)[task.id] = state;
  }

  Choices choices_;
  DiskFiles files_;
  SimClock real_{Time{} + days(20'000)};
  LiveWorld live_;
  std::unique_ptr<SimulatedTasks> played_;
  SessionId session_;
  std::vector<Offer> offers_;
  std::vector<Ack> acks_;
  std::uint64_t draws_ = 0;
  std::uint64_t launches_ = 0;
};

std::map<Text, TaskState> tasks_of_played_agents(const World& world) {
  std::map<Text, TaskState> tasks;
  for (std::uint32_t i = 0; i < kPlayedAgents; ++i) {
    for (const CompletedTask& one : world.agent(i)->running()) {
      if (!is_terminal(one.state)) tasks[one.task->name] = one.state;
    }
  }
  return tasks;
}

TEST(SimulatedTasks, TheObserverAndTheAgentsAgreeAfterAnyFaults) {
  std::set<TaskState> ends;
  std::size_t survivors = 0;
  for (std::uint64_t seed = 1; seed <= 24 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    PlayedRun run(seed);
    run.suffer(minutes(4));
    run.wait(minutes(3));
    EXPECT_EQ(run.living, tasks_of_played_agents(run.world()));
    EXPECT_EQ(run.living.size(), run.world().usage().running());
    survivors += run.living.size();

    run.call(Teardown{});
    run.wait(seconds(2));
    EXPECT_EQ(run.living.size(), 0U);
    for (std::uint32_t i = 0; i < kPlayedAgents; ++i) {
      EXPECT_EQ(run.world().agent(i)->free(), run.world().agent(i)->total());
    }
    for (const auto& [name, state] : run.ended) ends.insert(state);
  }
  EXPECT_GT(survivors, 0U);
  EXPECT_EQ(ends,
            (std::set{TaskState::Finished, TaskState::Failed, TaskState::Killed, TaskState::Lost}));
}

TEST(SimulatedTasks, AnIdleExecutorExitsAfterARealMinute) {
  constexpr int kSpeed = 10;
  PlayedRun run(1, kSpeed);
  const auto all_free = [&] {
    for (std::uint32_t i = 0; i < kPlayedAgents; ++i) {
      if (run.world().agent(i)->free() != run.world().agent(i)->total()) return false;
    }
    return true;
  };
  for (int round = 0; round < 4; ++round) {
    run.use_offers();
    run.wait(seconds(5));
  }
  for (const auto& [name, state] : run.living) run.call(Kill{.task = name});
  run.wait(seconds(50) * kSpeed);
  ASSERT_TRUE(run.living.empty());
  EXPECT_FALSE(all_free());
  run.wait(seconds(20) * kSpeed);
  EXPECT_TRUE(all_free());
}

}  // namespace
}  // namespace meseta::harness
