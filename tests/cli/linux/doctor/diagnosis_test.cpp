#include "cli/linux/doctor/diagnosis.hpp"

#include <gtest/gtest.h>

namespace meseta::cli {
namespace {

constexpr double kNoon = 2e9;
constexpr double kDay = 86'400;

class Diagnosing : public ::testing::Test {
 protected:
  Diagnosing() {
    for (const char* const name : {"standby", "leader", "agent"}) {
      cluster_.daemons.push_back({.name = name,
                                  .is_master = name[0] != 'a',
                                  .is_leader = name[0] == 'l',
                                  .version = "1",
                                  .metrics = {{"system/time_secs", kNoon},
                                              {"security/tls/certificate_start_secs", kNoon - kDay},
                                              {"security/tls/certificate_end_secs", kNoon + kDay},
                                              {"master/secrets_key_id", 7},
                                              {"master/store_bytes", 70},
                                              {"master/store_quota_bytes", 101},
                                              {"master/uptime_secs", kDay},
                                              {"machine/backup_secs", kNoon - 3'700}},
                                  .asked_at = kNoon,
                                  .answered_at = kNoon});
    }
  }

  DaemonReadings& standby() { return cluster_.daemons[0]; }
  DaemonReadings& leader() { return cluster_.daemons[1]; }
  DaemonReadings& agent() { return cluster_.daemons[2]; }

  [[nodiscard]] std::string found() const {
    std::string text;
    for (const Finding& one : diagnose(cluster_).findings)
      text += one.kind + " " + one.subject + ";";
    return text;
  }

  ClusterReadings cluster_;
};

TEST_F(Diagnosing, ASoundClusterHasNoFindingAndAllIsChecked) {
  EXPECT_EQ(found(), "");
  EXPECT_TRUE(diagnose(cluster_).unchecked.empty());
}

TEST_F(Diagnosing, AClockIsComparedWithTheLeadersAndASlowAnswerIsNoOffset) {
  for (DaemonReadings& one : cluster_.daemons) one.asked_at = one.answered_at = kNoon - 600;
  EXPECT_EQ(found(), "");
  agent().metrics["system/time_secs"] += 40;
  EXPECT_EQ(found(), "clock agent;");
  agent().answered_at += 20;
  EXPECT_EQ(found(), "");
  standby().metrics["system/time_secs"] -= 40;
  EXPECT_EQ(found(), "clock standby;");
}

TEST_F(Diagnosing, ACertificateIsDueInTheLastQuarterOfItsLife) {
  agent().metrics["security/tls/certificate_start_secs"] = kNoon - 4 * kDay;
  standby().metrics["security/store_tls/reload_failed"] = 1;
  EXPECT_EQ(found(), "certificate standby;certificate agent;");
}

TEST_F(Diagnosing, TheMasterWithoutTheKeyIsNamedAlsoIfItLeads) {
  leader().metrics["master/secrets_key_id"] = 0;
  EXPECT_EQ(found(), "secrets_key leader;");
}

TEST_F(Diagnosing, OldBackupsVersionsAndAStoreThatFillsAreFound) {
  standby().metrics["machine/backup_secs"] = kNoon - kDay;
  standby().metrics["master/store_bytes"] = 71;
  leader().metrics["master/store_uncompacted_revisions"] = 10'001;
  agent().version = "0";
  EXPECT_EQ(found(), "store_room standby;backup standby;store_compaction leader;version agent;");
}

TEST_F(Diagnosing, WhatNobodyHasMeasuredIsNotCalledSound) {
  for (DaemonReadings& one : cluster_.daemons) one.metrics.clear();
  agent().no_answer_reason = "timeout";
  cluster_.service_conditions = {{"web", {.kind = "suspect", .severity = "error"}},
                                 {"db", {.kind = "not_enforced", .severity = "warning"}}};
  EXPECT_EQ(found(), "silent agent;suspect web;");
  EXPECT_EQ(diagnose(cluster_).notes.size(), 1U);
  EXPECT_EQ(diagnose(cluster_).unchecked.size(), 4U);
}

}  // namespace
}  // namespace meseta::cli
