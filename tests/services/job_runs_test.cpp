#include "services/job_runs.hpp"

#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

class JobRuns : public testing::Test {
 protected:
  using Stage = Service::Stage;

  void define(const std::string& schedule, std::uint32_t retries = 0, const char* command = "one") {
    ServiceSpec spec = spec_of("job", 1, command);
    spec.terms = {.job = true, .schedule = schedule, .retries = retries};
    bring_up(state_, {spec});
  }
  Service& job() { return *state_.find("job"); }

  // Whether a run is to be launched at this time.
  bool runs_at(Duration time) {
    static_cast<void>(advance_job(job(), Time{} + time));
    if (job().stage == Stage::Waiting) job().stage = Stage::Rolling;
    return launchable_runs(job()) == 1;
  }
  void end(TaskState state, Instance::Phase phase = Instance::Phase::Running) {
    note_run_end(job(), {.version = 1, .phase = phase}, state, "why", {});
  }

  State state_;
};

TEST_F(JobRuns, BeginAtTheirTime) {
  define("0 3 * * *");
  EXPECT_FALSE(runs_at(hours(1)));
  EXPECT_FALSE(runs_at(hours(3) - Duration{1}));
  EXPECT_TRUE(runs_at(hours(3)));
}

TEST_F(JobRuns, ALostRunIsRepeatedIfItTurnsOutToBePreempted) {
  define("");
  runs_at({});
  const Instance run{.task = Text("job.2"), .version = 1, .phase = Instance::Phase::Running};
  note_run_end(job(), run, TaskState::Gone, "why", {});
  note_run_preempted(job(), Text("job.1"));
  EXPECT_FALSE(runs_at({}));
  for (int repeated = 0; repeated < 2; ++repeated) note_run_preempted(job(), run.task);
  EXPECT_TRUE(runs_at({}));
  EXPECT_EQ(job().failures, 0);
}

TEST_F(JobRuns, MissedTimesLeadToOneRun) {
  define("@hourly");
  runs_at({});
  EXPECT_TRUE(runs_at(days(2)));
  end(TaskState::Finished);
  EXPECT_FALSE(runs_at(days(2) + minutes(1)));
}

TEST_F(JobRuns, ATimeDuringARunIsSkipped) {
  define("@hourly");
  runs_at({});
  runs_at(hours(1));
  add_instance(job(), 1);
  EXPECT_FALSE(runs_at(hours(2)));
  job().instances.clear();
  end(TaskState::Finished);
  EXPECT_FALSE(runs_at(hours(2) + minutes(1)));
}

TEST_F(JobRuns, AClockThatIsSetBackRepeatsNoRunUnlessItWasFarOff) {
  define("@hourly");
  runs_at(hours(9));
  runs_at(hours(10));
  end(TaskState::Finished);
  runs_at(hours(9) + minutes(59));
  EXPECT_FALSE(runs_at(hours(10)));
  runs_at(hours(1));
  EXPECT_TRUE(runs_at(hours(2)));
}

TEST_F(JobRuns, AreRepeatedSoOftenButNotCountedIfTheyNeverBegan) {
  define("", 1);
  EXPECT_TRUE(runs_at({}));
  end(TaskState::Dropped);
  end(TaskState::Gone, Instance::Phase::Launched);
  end(TaskState::Failed);
  EXPECT_TRUE(runs_at({}));
  end(TaskState::Unreachable);
  EXPECT_FALSE(runs_at({}));
  EXPECT_EQ(job().stage, Stage::Stopped);
}

TEST_F(JobRuns, WithoutAScheduleEachVersionRunsOnce) {
  define("");
  runs_at({});
  end(TaskState::Finished);
  define("");
  EXPECT_FALSE(runs_at(days(1)));
  define("", 0, "two");
  end(TaskState::Finished);  // Of version 1.
  EXPECT_TRUE(runs_at(days(1)));
}

TEST_F(JobRuns, AFileRunsAJobThatHasFailedOrLostItsSchedule) {
  define("@yearly");
  define("");
  EXPECT_TRUE(runs_at({}));
  job().stage = Stage::Stopped;
  define("");
  EXPECT_TRUE(runs_at({}));
}

}  // namespace
}  // namespace meseta::services
