#include "services/dependency_graph.hpp"

#include <gmock/gmock.h>

#include "services/status.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

class DependencyGraph : public testing::Test {
 protected:
  static ServiceSpec job(const std::string& name, std::vector<std::string> before,
                         const std::string& schedule = "") {
    ServiceSpec spec = spec_of(name, 1);
    spec.terms = {.job = true, .depends_on = std::move(before), .schedule = schedule};
    return spec;
  }
  static ServiceSpec user(const std::string& name, const std::string& used) {
    ServiceSpec spec = spec_of(name, 1);
    spec.task.uses = {used};
    return spec;
  }
  std::string restart(const std::string& name) {
    return answer_to({.kind = Change::Kind::Restart, .subjects = {{.name = name}}}, state_);
  }
  void end(const std::string& name, Service::Stage stage = Service::Stage::Done) {
    state_.find(name)->stage = stage;
    state_.find(name)->job.awaits_first_run = false;
  }
  std::string line(const std::string& name) {
    return to_string(status_of(state_, *state_.find(name)));
  }

  State state_;
};

TEST_F(DependencyGraph, ACycleAcrossFilesIsRefusedWithItsPath) {
  ServiceSpec web = spec_of("web", 1);
  web.terms.depends_on = {"db"};
  bring_up(state_, {user("a", "web"), web, user("db", "log")});
  EXPECT_THAT(bring_up(state_, {user("log", "web")}),
              testing::HasSubstr("cycle: web depends on db, db uses log, log uses web;"));
  EXPECT_EQ(state_.find("log"), nullptr);
}

TEST_F(DependencyGraph, TheStableVersionCountsToo) {
  ready_service(state_, user("a", "b"));
  EXPECT_THAT(bring_up(state_, {spec_of("a", 1), user("b", "a")}),
              testing::HasSubstr("a uses b until its update is complete, b uses a;"));
}

TEST_F(DependencyGraph, AFailureBlocksAllThatFollow) {
  EXPECT_EQ(bring_up(state_, {job("c", {"b"}), job("b", {"a"}), job("a", {}, "@daily")}),
            "c: runs after b\nb: runs after a\na: runs at '@daily'\n");
  EXPECT_EQ(line("c"), "c: scheduled; runs after b");
  EXPECT_THAT(restart("b"), testing::HasSubstr("has not run yet"));
  restart("a");
  end("a", Service::Stage::Stopped);
  EXPECT_EQ(line("c"), "c: waiting; depends on b and thus on a, which has failed");
  EXPECT_EQ(restart("a"), "a: runs now\n");
  end("a");
  EXPECT_THAT(restart("a"), testing::HasSubstr("'b', which runs after 'a', has not ended"));
}

TEST_F(DependencyGraph, AJobWaitsForTheFirstRunOfEachBeforeIt) {
  bring_up(state_, {job("a", {}, "@hourly"), job("b", {}, "@daily"), job("c", {"a", "b"})});
  restart("a");
  end("a");
  EXPECT_EQ(line("c"), "c: scheduled; depends on b, which has not run yet");
  EXPECT_TRUE(is_settled(state_, *state_.find("c")));
}

TEST_F(DependencyGraph, AScheduleGoesOnWhileTheOldVersionOfADependencyServes) {
  ready_service(state_, spec_of("db", 1));
  bring_up(state_, {spec_of("db", 1, "two"), job("backup", {"db"}, "@daily"), job("once", {"db"})});
  end("db", Service::Stage::Rolling);
  EXPECT_NE(state_.awaited_by(*state_.find("backup")), nullptr);
  end("db", Service::Stage::Stopped);
  EXPECT_EQ(state_.awaited_by(*state_.find("backup")), nullptr);
  EXPECT_EQ(line("once"), "once: waiting; depends on db");
  state_.find("db")->instances.front().healthy = false;
  EXPECT_NE(state_.awaited_by(*state_.find("backup")), nullptr);
}

TEST_F(DependencyGraph, AJobThatRunsOnceWaitsForTheUpdateOfAServiceThatItUses) {
  ready_service(state_, spec_of("db", 1));
  ServiceSpec migrate = job("migrate", {});
  migrate.task.uses = {"db"};
  bring_up(state_, {spec_of("db", 1, "two"), migrate});
  EXPECT_EQ(line("migrate"), "migrate: waiting; depends on db");
  end("db", Service::Stage::Rolling);
  EXPECT_EQ(line("migrate"), "migrate: waiting; depends on db");
  end("db");
  EXPECT_EQ(state_.awaited_by(*state_.find("migrate")), nullptr);
}

TEST_F(DependencyGraph, NoJobFollowsOneThatRunsOnce) {
  bring_up(state_, {job("a", {}), job("b", {"a"})});
  for (const char* name : {"a", "b"}) end(name);
  restart("a");
  EXPECT_EQ(line("b"), "b: finished");
}

TEST_F(DependencyGraph, NoServiceDependsOnAFollower) {
  ServiceSpec web = spec_of("web", 1);
  web.terms.depends_on = {"b"};
  EXPECT_THAT(bring_up(state_, {web, job("a", {}, "@daily"), job("b", {"a"})}),
              testing::HasSubstr("which runs on a schedule"));
}

TEST_F(DependencyGraph, TheInstancesOfAllJobsHaveALimit) {
  ServiceSpec large = job("a", {});
  large.terms.instances = kInstancesMax;
  EXPECT_EQ(bring_up(state_, {large}), "a: runs once\n");
  EXPECT_THAT(bring_up(state_, {job("b", {})}), testing::HasSubstr("would have 10001 instances"));
}

}  // namespace
}  // namespace meseta::services
