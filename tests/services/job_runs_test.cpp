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

  void define_array(std::uint32_t instances, std::uint32_t at_once, std::uint32_t retries) {
    ServiceSpec spec = spec_of("job", 1);
    spec.terms = {.job = true, .instances = instances, .retries = retries, .at_once = at_once};
    bring_up(state_, {spec});
    runs_at({});
    runs_at({});
  }
  // Launches all that can be, and returns their indexes.
  std::string launch() {
    std::string indexes;
    for (const std::uint32_t index : launchable_indexes(job())) {
      Instance& instance = add_instance(job(), job().target.number);
      instance.index = index;
      instance.task = task_name("job", ++state_.launches);
      indexes += std::to_string(index);
    }
    return indexes;
  }
  void end_oldest(TaskState state) {
    const Instance ended = job().instances.front();
    job().instances.erase(job().instances.begin());
    note_run_end(job(), ended, state, "why", {});
  }

  State state_;
};

TEST_F(JobRuns, AFinishedJobDoesNotRunAgainForTheDefaultsOfItsResources) {
  define("");
  job().stage = Stage::Done;
  ServiceSpec spec{"job", job().target.task, job().terms};
  spec.task.resources = "cpus:1;mem:128";
  EXPECT_EQ(bring_up(state_, {spec}), "job: unchanged\n");
  spec.task.resources = "cpus:1;mem:256";
  EXPECT_EQ(bring_up(state_, {spec}), "job: runs once\n");
}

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
  end(TaskState::Finished);  // This ends the run of version 1.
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

TEST_F(JobRuns, EachIndexHasItsOwnRetriesAndStopsNoOther) {
  define_array(3, 2, 1);
  EXPECT_EQ(launch(), "01");
  end_oldest(TaskState::Failed);
  EXPECT_EQ(launch(), "0");
  end_oldest(TaskState::Failed);
  end_oldest(TaskState::Failed);
  EXPECT_EQ(launch(), "12");
  end_oldest(TaskState::Finished);
  EXPECT_EQ(launch(), "");
  EXPECT_EQ(run_progress(job()), "1 of 3 finished, 1 failed");
  end_oldest(TaskState::Finished);
  EXPECT_EQ(job().stage, Stage::Stopped);
  EXPECT_EQ(job().failure, "1 of 3 failed; index 0: why");
}

TEST_F(JobRuns, SeveralLostIndexesCanTurnOutToBePreempted) {
  define_array(3, 0, 0);
  launch();
  for (const auto state : {TaskState::Gone, TaskState::Finished, TaskState::Gone})
    end_oldest(state);
  runs_at({});
  for (const char* task : {"job.1", "job.2", "job.3"}) note_run_preempted(job(), Text(task));
  EXPECT_EQ(launch(), "02");
  for (int i = 0; i < 2; ++i) end_oldest(TaskState::Finished);
  ASSERT_EQ(job().job.runs.size(), 1);
  EXPECT_EQ(job().job.runs[0].failure, "");
  EXPECT_EQ(job().stage, Stage::Done);
}

TEST_F(JobRuns, ANewVersionWaitsForTheInstancesOfTheRunThatItReplaces) {
  define_array(2, 1, 0);
  launch();
  define_array(3, 0, 0);
  EXPECT_EQ(launch(), "");
  end_oldest(TaskState::Finished);
  EXPECT_EQ(launch(), "012");
  EXPECT_EQ(job().job.runs.at(0).failure, "a new version replaced it");
}

TEST_F(JobRuns, ARunWithoutARecordGoesOnWithItsFailures) {
  for (const bool steps_first : {false, true}) {
    state_ = {};
    define("@yearly", 1);
    define("@yearly", 1, "two");
    job().job = {};
    job().stage = Stage::Rolling;
    job().failures = 1;
    add_instance(job(), 1);
    EXPECT_FALSE(steps_first && runs_at({}));
    end_oldest(TaskState::Failed);
    EXPECT_EQ(job().stage, Stage::Stopped);
  }
}

TEST_F(JobRuns, OnlyTheLatestAreRemembered) {
  define("@hourly");
  runs_at({});
  for (int hour = 1; hour <= 25; ++hour) {
    for (int step = 0; step < 2; ++step) runs_at(hours(hour));
    end(TaskState::Finished);
    runs_at(hours(hour) + minutes(1));
  }
  ASSERT_EQ(job().job.runs.size(), kJobRunsMax);
  const JobRun& last = job().job.runs.back();
  EXPECT_EQ(last.number, 25);
  EXPECT_EQ(last.began, Time{} + hours(25));
  EXPECT_EQ(last.ended - last.began, minutes(1));
}

}  // namespace
}  // namespace meseta::services
