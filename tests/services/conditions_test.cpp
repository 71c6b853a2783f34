#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "services/abilities/cluster_findings.hpp"
#include "services/host.hpp"
#include "services/offers/unfit_reasons.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/report/agent_remarks.hpp"
#include "services/report/condition.hpp"
#include "services/report/released_texts.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::vector<std::string> condition_kinds_of(const State& state, const Service& service) {
  std::vector<std::string> kinds;
  const ServiceStatus status = status_of(state, service);
  for (const ConditionStatus& one : status.conditions) {
    kinds.push_back(one.kind);
    EXPECT_EQ(status.detail.find(one.what) != std::string::npos, one.in_detail) << one.what;
  }
  return kinds;
}

TEST(Conditions, NoneHidesAnother) {
  State state;
  Service& web = ready_service(state, spec_of("web", 2));
  note_wait(web, {ConditionKind::Peer, "uses db"});
  note_wait(web, {ConditionKind::Pull, "pulls an image"});
  note_unfit_reason(web, "a", {UnfitReason::Kind::Resources, "lacks mem"});
  summarize_unfit_reasons(web);
  web.failure = "it has crashed";
  web.instances[0].failed_checks = 1;
  web.instances[1].warning = "limits is ignored";

  EXPECT_THAT(condition_kinds_of(state, web),
              ElementsAre("peer", "pull", "no_room", "failure", "check_failed", "field_ignored"));
}

TEST(Conditions, KeepTheirTimeWhileTheirWordsChange) {
  std::vector<ConditionStatus> before{status_of({ConditionKind::NoRoom, "a lacks mem"})};
  set_condition_times({}, Time{1}, before);
  std::vector<ConditionStatus> after{status_of({ConditionKind::NoRoom, "b lacks mem"}),
                                     status_of({ConditionKind::Pull, "pulls"})};

  set_condition_times(before, Time{2}, after);

  EXPECT_EQ(after[0].since, Time{1});
  EXPECT_EQ(after[1].since, Time{2});
}

TEST(Conditions, AQuotaIsBlamedOnlyIfItHasNoRoomForTheInstance) {
  State state;
  ServiceSpec spec = spec_of("web", 3);
  spec.task.role = "batch/night";
  Service& web = ready_service(state, spec);
  web.unplaced = 1;
  const auto is_blamed = [&](const std::string& role, std::int64_t used) {
    const std::vector<QuotaLimit> quotas{{role, "cpus", Quantity{3'000}, Quantity{used}}};
    return find_blocking_limit(web, quotas, {}).has_value();
  };

  EXPECT_TRUE(is_blamed("batch", 2'001));
  EXPECT_FALSE(is_blamed("batch", 2'000));
  EXPECT_FALSE(is_blamed("batches", 3'000));
  note_unfit_reason(web, "a", {.why = "does not meet 'rack == b'"});
  EXPECT_FALSE(is_blamed("batch", 3'000));
}

TEST(Conditions, AGuaranteeIsBlamedOnlyIfTheInstanceWouldFitWithoutIt) {
  State state;
  Service& web = ready_service(state, spec_of("web", 3));
  web.unplaced = 1;
  // The cluster has 4 CPUs, of which 2 are kept.
  const auto is_blamed = [&](const std::string& role, std::int64_t used) {
    const std::vector<QuotaLimit> quotas{
        {role, "cpus", Quantity{2'000}, Quantity{used}, Quantity{2'000}}};
    return find_blocking_limit(web, quotas, {}).has_value();
  };

  EXPECT_TRUE(is_blamed("shop", 2'000));
  EXPECT_FALSE(is_blamed("shop", 1'000));
  EXPECT_FALSE(is_blamed("shop", 3'500));
  EXPECT_FALSE(is_blamed("*", 2'000));
}

TEST(Conditions, ALimitStaysUnenforcedUntilTheInstanceIsReplaced) {
  State state;
  ServiceSpec spec = spec_of("web", 1);
  spec.task.resources = "mem:40";
  Service& web = ready_service(state, spec);
  ClusterAbilities cluster{.groups = {{}}, .group_of = {{web.instances[0].agent, 0}}};
  cluster.groups[0].abilities.note(Ability::MemoryLimit, false, {"no cgroups"});
  ASSERT_EQ(find_unenforced_limits(web, cluster).size(), 1U);

  cluster.groups[0].abilities.note(Ability::MemoryLimit, true, {});

  EXPECT_THAT(find_unenforced_limits(web, cluster).at(0).remedy, HasSubstr("meseta restart web"));
  web.instances.clear();
  add_instance(web, 1);
  EXPECT_TRUE(find_unenforced_limits(web, cluster).empty());
}

TEST(Conditions, TheCauseThatAnAgentNamesCountsWhateverItsMessageSays) {
  const StatusUpdate status{
      .state = TaskState::Failed,
      .reason = StatusReason::ContainerLaunchFailed,
      .message = Text("image of a manifest in a registry"),
      .details = make_ref(StatusDetails{.data = encode_remarks("", kFilesCause)})};

  EXPECT_EQ(cause_of_end({}, status).kind, EndCause::Kind::NoFiles);
}

// Released commands read these words too, so today's scheduler must keep them.
TEST(ReleasedTexts, SayWhatTheFieldsSay) {
  State state;
  ServiceSpec web = spec_of("web", 1);
  web.terms.depends_on = {"db"};
  web.keeps_scale = true;
  bring_up(state, {spec_of("db", 1), web});
  answer_to({.kind = Change::Kind::Scale, .subjects = {{.name = "web", .instances = 4}}}, state);
  web.task.command = "two";

  const auto read = effects_in_answer(bring_up(state, {web}));

  ASSERT_EQ(state.effects.size(), 1U);
  EXPECT_EQ(std::tuple(read[0].service, read[0].version, read[0].instances),
            std::tuple("web", 2U, 4U));
  EXPECT_EQ(std::tuple(state.effects[0].version, state.effects[0].instances), std::tuple(2U, 4U));
  const ServiceStatus status = status_of(state, *state.find("web"));
  EXPECT_EQ(conditions_in_detail(status.detail), status.conditions);
}

}  // namespace
}  // namespace meseta::services
