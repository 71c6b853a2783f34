#include "services/reconcile/recovery.hpp"

#include "services/data/bindings.hpp"
#include "services/job_runs.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

ServiceSpec on_a_folder() {
  ServiceSpec spec = spec_of("db", 1);
  spec.task.volumes = {{"/srv/db", "/db"}};
  spec.terms.update.order = UpdateTerms::Order::StopFirst;
  return spec;
}

TEST(Resumption, WithWhatRunsKeepsTheFolderThatIsInUse) {
  State state;
  Service& db = ready_service(state, on_a_folder());
  reconcile_bindings(db);
  db.instances.front().ended = true;
  state.strays[Text("db.9")] = {.runs = true};
  const ChangeFacts facts{.running = {{"db.9", 1, make_ref(AgentInfo{.hostname = Text("b")})}}};
  EXPECT_EQ(resume(state, Change::Kind::ResumeRunning, facts), "db: runs 1 instance\n");
  ASSERT_EQ(db.bindings.size(), 1);
  EXPECT_EQ(db.bindings.front().hostname, "b");
  EXPECT_EQ(db.instances.back().index, 0);
}

TEST(Resumption, WithWhatRunsGoesOnWithAnUpdateOfTheBackup) {
  State state;
  ready_service(state, spec_of("web", 2));
  bring_up(state, {spec_of("web", 2, "two")});
  add_instance(*state.find("web"), 2);
  EXPECT_EQ(resume(state, Change::Kind::ResumeRunning, {}), "web: continues its update\n");
  EXPECT_EQ(state.find("web")->terms.instances, 2);
  EXPECT_FALSE(state.find("web")->adopted);
}

TEST(Resumption, MakesUpNoRun) {
  State state;
  ServiceSpec spec = spec_of("bill", 1);
  spec.terms = {.job = true, .instances = 1, .schedule = "0 * * * *"};
  bring_up(state, {spec});
  Service& job = *state.find("bill");
  static_cast<void>(advance_job(job, Time{} + minutes(1)));
  const Time now = Time{} + minutes(200);
  EXPECT_EQ(difference_of(state, job, now), "a scheduled run time has passed");
  resume(state, Change::Kind::ResumeStored, {.at = now});
  EXPECT_EQ(next_run(job), Time{} + hours(4));
  ASSERT_EQ(job.job.runs.size(), 1);
  EXPECT_EQ(job.job.runs.front().instances, 3);
}

}  // namespace
}  // namespace meseta::services
