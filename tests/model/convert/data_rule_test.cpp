// The rule of data: after any `up`, each folder that had data shows the same data, unless the file
// no longer names them. Otherwise `up` refuses.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <array>
#include <utility>

#include "tests/model/convert/compose_world.hpp"

namespace meseta::convert {
namespace {

using ChangeKind = services::Change::Kind;

// A conversion would give the same folder to the last four.
constexpr std::array kSources{"rows", "./uploads", "cache", "a-b", "./a-b", "./a/b", "./a_b"};
constexpr std::array kNames{"db", "app", "postgres", "backup", "web", "worker"};

std::size_t below(std::size_t end) {
  return *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, end));
}

template <class List>
auto& one_of(List& list) {
  return list[below(list.size())];
}

// What users do to two projects. It fails the property if the rule is broken, and also if `up`
// refuses or restarts although the edits since the last `up` must change nothing.
class Users {
 public:
  Users() {
    if (below(2) == 0) world_.hostnames.emplace_back("two");
    how_.login = below(2) == 0 ? "team" : "";
    for (DrawnProject& project : projects_) {
      project.private_network = below(6) != 0;
      for (std::size_t left = 1 + below(3); left > 0; --left) add_service(project);
      for (DrawnService& service : project.services) {
        for (std::size_t left = below(3); left > 0; --left) add_mount(service);
      }
    }
    const bool is_upgraded = below(2) == 0;
    up({.login = how_.login, .is_released = is_upgraded});
    if (!is_upgraded) return;
    world_.store_as_released();
    if (below(3) == 0)
      project().private_network = !project().private_network, is_quiet_ = is_accepted_ = false;
    for (std::size_t left = below(3); left > 0; --left) edit();
    // An older deployment adopts the first file that matches it, whoever sends that.
    is_accepted_ = is_accepted_ && is_quiet_;
    may_switch_ = up(how_);
  }

  void act() {
    const std::size_t action = below(16);
    if (action < 7) return edit();
    if (action < 11) {
      up({.login = how_.login, .is_converted = below(3) == 0});
      return;
    }
    if (action == 11 && is_quiet_ && project().gigabytes.empty()) {
      is_accepted_ = false;
      up({.login = how_.login, .is_released = true, .is_converted = true});
      is_accepted_ = is_quiet_ = false;
      return;
    }
    is_accepted_ = is_quiet_ = false;
    if (action == 12) {
      const std::string size = std::to_string(2 + below(3));
      up({.login = how_.login,
          .overrides = {"services." + one_of(project().services).name + ".data.size=" + size +
                        "GB"}});
      is_quiet_ = false;
    } else if (action == 13) {
      change(ChangeKind::Down, below(2) == 0 ? "" : one_of(kNames));
    } else if (action == 14) {
      change(ChangeKind::Rollback, one_of(project().services).name);
    } else if (action == 15 && may_switch_) {
      current_ = below(2);
      how_.login = below(2) == 0 ? "team" : "";
    }
  }

  bool up(const Deployment& how) {
    RC_LOG() << "up " << project().name << " with the login '" << how.login << "'"
             << (how.is_released ? " by 0.3.0" : "")
             << (how.overrides.empty() ? "" : " --set " + how.overrides[0])
             << (project().private_network ? "\n" : " without the private network\n")
             << project().text();
    const ComposeWorld::Outcome outcome = world_.up(project(), how);
    RC_LOG() << "=> " << outcome.refusal << outcome.violation << "\n";
    RC_ASSERT(outcome.violation == "");
    if (is_accepted_) RC_ASSERT(outcome.refusal == "");
    if (is_quiet_ && !how.is_released) RC_ASSERT(outcome.restarted == std::vector<std::string>());
    if (outcome.refusal.empty()) is_accepted_ = is_quiet_ = true;
    return outcome.refusal.empty();
  }

 private:
  DrawnProject& project() { return projects_.at(current_); }

  void change(ChangeKind kind, const std::string& service) {
    RC_LOG() << (kind == ChangeKind::Down ? "down " : "rollback ") << service << "\n";
    world_.change(project(), how_, kind, service);
  }

  static std::string free_name(const DrawnProject& project) {
    const std::string name = one_of(kNames);
    return std::ranges::count(project.services, name, &DrawnService::name) == 0 ? name : "";
  }

  void add_service(DrawnProject& project) {
    const std::string name = free_name(project);
    const auto position =
        project.services.begin() + static_cast<std::ptrdiff_t>(below(project.services.size() + 1));
    if (!name.empty()) add_mount(*project.services.insert(position, {++ids_, name}));
  }

  static void add_mount(DrawnService& service) {
    const DrawnMount mount{one_of(kSources), "/in" + std::to_string(below(4)), below(5) == 0};
    if (std::ranges::count(service.mounts, mount.target, &DrawnMount::target) == 0 &&
        std::ranges::count(service.mounts, mount.source, &DrawnMount::source) == 0)
      service.mounts.push_back(mount);
  }

  // These edits must change nothing, or nothing but one name.
  void edit_harmlessly() {
    DrawnService& service = one_of(project().services);
    const std::size_t edit = below(3);
    if (edit == 0) {
      std::swap(service, one_of(project().services));
    } else if (edit == 1) {
      const std::string source = one_of(kSources);
      const auto content = static_cast<PathContent>(below(4));
      RC_LOG() << "the laptop has " << static_cast<int>(content) << " at " << source << "\n";
      project().laptop[source] = content;
      if (!world_.has_data(project(), how_, source)) is_accepted_ = is_quiet_ = false;
    } else if (const std::string name = free_name(project()); !name.empty()) {
      const std::string earlier = std::exchange(service.name, name);
      // A service that has left the file before it got a project can have a volume of any name.
      const auto is_in_the_way = [&](const services::Service& one) {
        return one.name == name ||
               (one.project.empty() &&
                std::ranges::count(project().services, one.name, &DrawnService::name) == 0 &&
                one.name != earlier);
      };
      for (const auto& [space, state] : world_.states)
        is_accepted_ =
            is_accepted_ && is_quiet_ && std::ranges::none_of(state.services, is_in_the_way);
      is_quiet_ = false;
    }
  }

  void edit() {
    const std::size_t edit = below(14);
    if (edit < 6) return edit_harmlessly();
    is_accepted_ = is_quiet_ = false;
    DrawnService& service = one_of(project().services);
    if (edit == 6) return add_service(project());
    if (edit == 7) return add_mount(service);
    if (edit == 8) service.replicas = static_cast<int>(1 + below(2));
    if (edit == 9) ++service.tag;
    if (edit == 10) project().gigabytes["rows"] = static_cast<int>(1 + below(4));
    if (edit == 11 && project().services.size() > 1) {
      std::swap(service, project().services.back());
      project().services.pop_back();
    } else if (edit == 12 && !service.mounts.empty()) {
      std::swap(one_of(service.mounts), service.mounts.back());
      service.mounts.pop_back();
    } else if (edit == 13 && !service.mounts.empty()) {
      DrawnMount& mount = one_of(service.mounts);
      below(2) == 0 ? void(mount.read_only = !mount.read_only)
                    : void(mount.target += "-" + std::to_string(++ids_));
    }
  }

  ComposeWorld world_;
  std::array<DrawnProject, 2> projects_{DrawnProject{"shop"}, DrawnProject{"wiki"}};
  std::size_t current_ = 0;
  Deployment how_;
  int ids_ = 0;
  bool is_accepted_ = false;  // The next `up` must not refuse.
  bool is_quiet_ = false;     // The next `up` must restart nothing.
  bool may_switch_ = true;
};

RC_GTEST_PROP(DataRule, EachFolderShowsTheSameDataOrUpRefuses, ()) {
  Users users;
  for (std::size_t left = below(30); left > 0; --left) users.act();
}

class DataRuleTest : public ::testing::Test {
 protected:
  // Returns the refusal, or else the violation.
  std::string up(const DrawnProject& project, const Deployment& how = {}) {
    outcome_ = world_.up(project, how);
    return outcome_.refusal.empty() ? outcome_.violation : "refused: " + outcome_.refusal;
  }
  const services::Service& service(const std::string& name) {
    return *world_.states["shop"].find(name);
  }
  static bool has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
  }

  ComposeWorld world_;
  ComposeWorld::Outcome outcome_;
  DrawnProject shop_{
      "shop",
      {{1, "db", {{"rows", "/db"}}}, {2, "app", {{"./uploads", "/uploads"}, {"cache", "/cache"}}}}};
  DrawnProject wiki_{"wiki", {{1, "db", {{"rows", "/db"}}}}};
  Deployment released_{.login = "shop", .is_released = true};
};

// A file without a project is deployed as 0.3.0 did it, so these three show that the ledger can
// fail.
TEST_F(DataRuleTest, TheLedgerNoticesAProjectThatOpensTheDatabaseOfAnother) {
  ASSERT_EQ(up(shop_, released_), "");
  EXPECT_EQ(up(wiki_, released_), "db.0 at /db shows data of another source or project than rows");
}

TEST_F(DataRuleTest, TheLedgerNoticesAFolderThatBecomesACopy) {
  ASSERT_EQ(up(shop_, released_), "");
  shop_.laptop["./uploads"] = PathContent::Placeholders;
  EXPECT_EQ(up(shop_, released_), "app.0 at /uploads has lost the data of ./uploads");
}

TEST_F(DataRuleTest, TheLedgerNoticesARenamedServiceOnAnEmptyVolumeOfWhichUpWarns) {
  ASSERT_EQ(up(shop_, released_), "");
  shop_.services[0].name = "postgres";
  EXPECT_EQ(up(shop_, released_), "postgres.0 at /db shows other data than rows had");
  EXPECT_EQ(outcome_.left_behind,
            std::vector<std::string>{"'postgres' gets an empty volume at /db, and the file does "
                                     "not mention the data 'rows' of 'db', which stays on one"});
}

TEST_F(DataRuleTest, ARenamedServiceGetsTheVolumesAndItsOldNameGetsNewOnes) {
  ASSERT_EQ(up(shop_), "");
  shop_.services[0].name = "postgres";
  ASSERT_EQ(up(shop_), "");
  EXPECT_EQ(world_.states["shop"].find("db"), nullptr);
  shop_.services.push_back({3, "db", {{"other", "/db"}}});
  ASSERT_EQ(up(shop_), "");
  EXPECT_EQ(service("postgres").volumes.at(0).id, "shop.db.0-meseta-folders");
  EXPECT_EQ(service("db").volumes.at(0).id, "shop.db_2.0-meseta-folders");
  EXPECT_TRUE(outcome_.left_behind.empty());
}

TEST_F(DataRuleTest, ANewServiceMountsDataThatWereDeployedApartIfTheyAreOnOneMachine) {
  ComposeWorld apart;
  apart.hostnames = {"one", "two"};
  ASSERT_EQ(up(shop_), "");
  ASSERT_EQ(apart.up(shop_).refusal, "");
  shop_.services.insert(shop_.services.begin(),
                        {3, "backup", {{"rows", "/a", true}, {"./uploads", "/b", true}}});
  EXPECT_EQ(up(shop_), "");
  EXPECT_TRUE(outcome_.restarted.empty());
  EXPECT_EQ(apart.up(shop_).refusal,
            "'backup' mounts the data of 'app' on one and of 'db' on two; first put them on one "
            "machine with `meseta data move db --to one`");
}

TEST_F(DataRuleTest, AnotherProjectIsRefusedUnlessItTakesOver) {
  ASSERT_EQ(up(shop_, {.login = "shop"}), "");
  EXPECT_TRUE(has(up(wiki_, {.login = "shop"}),
                  "belongs to the project 'shop', but this file defines the project 'wiki'"));
  EXPECT_EQ(world_.up(wiki_, {.login = "shop", .overrides = {"project.take_over=true"}}).refusal,
            "");
  EXPECT_EQ(service("app").project.name, "wiki");
}

TEST_F(DataRuleTest, AnOlderDeploymentRefusesAFileThatDoesNotMatchIt) {
  ASSERT_EQ(up(shop_, released_), "");
  wiki_.services[0].mounts[0].source = "pages";
  EXPECT_TRUE(
      has(up(wiki_, {.login = "shop"}), "'db' has different volumes from those in the file"));
  wiki_.services = {{1, "db", {{"rows", "/db"}}}, {2, "web"}};
  EXPECT_TRUE(
      has(up(wiki_, {.login = "shop"}), "'db' runs alongside 'app', which is not in the file"));
  EXPECT_EQ(up(shop_, {.login = "shop"}), "");
  EXPECT_TRUE(outcome_.restarted.empty());
}

TEST_F(DataRuleTest, AFileThatSharesOnlyANamedNamespaceWithOthersDoesNotGetTheirData) {
  wiki_.services[0].name = "wiki-db";
  const Deployment named{.login = "shop", .overrides = {"project.names_namespace=true"}};
  for (const Deployment& first : {released_, named}) {
    world_ = {};
    ASSERT_EQ(up(shop_, first), "");
    EXPECT_TRUE(has(up(wiki_, named), "--take-over; otherwise"));
  }
}

TEST_F(DataRuleTest, MoreReplicasOfAServiceNeverSplitTheVolumeThatItShares) {
  shop_.services.push_back({3, "worker", {{"./uploads", "/uploads"}}});
  ASSERT_EQ(up(shop_), "");
  shop_.services[1].replicas = 2;
  EXPECT_TRUE(has(up(shop_), "give it a new name"));
  shop_.services[1].name = "web";
  EXPECT_EQ(up(shop_), "");
  EXPECT_EQ(service("web").target.task.container.data_owner, "app");
}

TEST_F(DataRuleTest, ReplicasGoOnSharingAVolumeWhoseServiceHasLeftTheFile) {
  shop_.services = {{1, "cron", {{"rows", "/a"}}}, {2, "web", {{"rows", "/a"}}, 2}};
  ASSERT_EQ(up(shop_), "");
  shop_.services = {{2, "worker", {{"rows", "/a"}}, 2}};
  ASSERT_EQ(up(shop_), "");
  world_.change(shop_, {}, ChangeKind::Down, "");
  EXPECT_EQ(up(shop_), "");
}

TEST_F(DataRuleTest, ReplicasThatShareAVolumeCannotTakeTheNameOfItsOwner) {
  shop_.services = {{1, "cron", {{"rows", "/a"}}}, {2, "web", {{"rows", "/a"}}, 2}};
  ASSERT_EQ(up(shop_), "");
  shop_.services = {{2, "cron", {{"rows", "/a"}}, 2}};
  EXPECT_TRUE(has(up(shop_), "give it a new name"));
}

TEST_F(DataRuleTest, AnOlderServiceThatSharesTheDataOfAProjectIsNotAdoptedByAnother) {
  shop_.services = {{1, "db", {{"rows", "/a"}}}, {2, "web", {{"rows", "/b"}}}};
  ASSERT_EQ(up(shop_, {.login = "team", .is_released = true}), "");
  shop_.services.pop_back();
  ASSERT_EQ(up(shop_, {.login = "team"}), "");
  wiki_.services[0].name = "web";
  EXPECT_TRUE(has(up(wiki_, {.login = "team"}), "belongs to the project 'shop'"));
}

TEST_F(DataRuleTest, AnUnchangedFileFindsTheFolderOfAnOlderSharerThatIsDown) {
  shop_.services = {{1, "app", {{"cache", "/a"}}}, {2, "db", {{"cache", "/a"}, {"rows", "/b"}}}};
  ASSERT_EQ(up(shop_, released_), "");
  const services::TaskSpec before = service("db").target.task;
  world_.change(shop_, {}, ChangeKind::Down, "");
  ASSERT_EQ(up(shop_), "");
  EXPECT_TRUE(service("db").target.task.container == before.container);
}

TEST_F(DataRuleTest, TheVolumesOfReplicasGoToTheNewServiceThatHasReplicas) {
  shop_.services = {{1, "kv", {{"rows", "/a"}}, 2}};
  ASSERT_EQ(up(shop_), "");
  shop_.services = {{1, "backup", {{"rows", "/a"}}}, {1, "redis", {{"rows", "/a"}}, 2}};
  EXPECT_EQ(up(shop_), "");
}

TEST_F(DataRuleTest, AVolumeIsAlsoFoundByTheNameThatDockerGivesIt) {
  ASSERT_EQ(up(shop_), "");
  shop_.services[0].mounts[0].source = "shop_rows";
  static_cast<void>(up(shop_));  // The ledger takes it for another source.
  EXPECT_TRUE(outcome_.refusal.empty() && outcome_.restarted.empty());
}

TEST_F(DataRuleTest, ARenameAmongOlderServicesDoesNotRunTwoOfThemOnOneHostPath) {
  shop_.services = {{1, "db", {{"/srv/rows", "/db"}}}, {2, "gone"}};
  ASSERT_EQ(up(shop_, released_), "");
  shop_.services = {{1, "postgres", {{"/srv/rows", "/db"}}}};
  EXPECT_TRUE(has(up(shop_), "if it replaces that service, add --take-over"));
}

TEST_F(DataRuleTest, AVolumeDoesNotReplaceAHostPathUnnoticed) {
  shop_.services[0].mounts.push_back({"/srv/files", "/files"});
  ASSERT_EQ(up(shop_), "");
  shop_.services[0].mounts.back().source = "./other";
  ASSERT_EQ(up(shop_), "");
  EXPECT_TRUE(has(outcome_.left_behind.at(0), "its files stay in /srv/files"));
}

TEST_F(DataRuleTest, AServiceOnAHostPathDoesNotMountAVolumeOfAnotherMachine) {
  shop_.services[1].mounts = {{"/srv/files", "/files"}};
  ASSERT_EQ(up(shop_), "");
  world_.states["shop"].find("app")->bindings = {{.hostname = "two", .used = true}};
  shop_.services[1].mounts.push_back({"rows", "/db"});
  EXPECT_TRUE(has(up(shop_), "`meseta data move db --to two`"));
}

TEST_F(DataRuleTest, ARenamedServiceKeepsItsScale) {
  for (DrawnService& one : shop_.services) one.replicas = 0;
  ASSERT_EQ(up(shop_), "");
  ASSERT_TRUE(services::make_change({.kind = ChangeKind::Scale, .subjects = {{"db", 3}}},
                                    world_.states["shop"]));
  shop_.services[0].name = "postgres";
  ASSERT_EQ(up(shop_), "");
  EXPECT_EQ(service("postgres").terms.instances, 3U);
}

TEST_F(DataRuleTest, ANewMountDoesNotHideAPartOfAFolderUnnoticed) {
  ASSERT_EQ(up(shop_), "");
  shop_.services[1].mounts.push_back({"./uploads/new", "/new"});
  EXPECT_TRUE(has(up(shop_), "mount ./uploads itself"));
  shop_.services[1].mounts.back() = {"new", "/uploads/new"};
  ASSERT_EQ(up(shop_), "");
  EXPECT_TRUE(
      has(outcome_.left_behind.at(0), "hides the files at that path in its volume at /uploads"));
}

TEST_F(DataRuleTest, AMountDoesNotMoveToAnOuterOrInnerFolderUnnoticed) {
  shop_.services[0].mounts = {{"rows", "/pg/data"}};
  ASSERT_EQ(up(shop_), "");
  for (const char* const target : {"/pg", "/pg/data"}) {
    shop_.services[0].mounts = {{"rows", target}};
    ASSERT_EQ(up(shop_), "");
    EXPECT_TRUE(has(outcome_.left_behind.at(0), std::string("is now mounted at ") + target));
  }
  shop_.services[0].mounts = {{"rows", "/elsewhere"}};
  ASSERT_EQ(up(shop_), "");
  EXPECT_TRUE(outcome_.left_behind.empty());
}

TEST_F(DataRuleTest, ASizeThatTheFileDoesNotNameStays) {
  shop_.gigabytes["rows"] = 5;
  ASSERT_EQ(up(shop_), "");
  EXPECT_EQ(service("db").volumes.at(0).megabytes, 5U * 1024);
  ASSERT_EQ(up(shop_, {.overrides = {"services.app.data.size=3GB"}}), "");
  shop_.gigabytes.clear();
  EXPECT_EQ(up(shop_), "");
  EXPECT_TRUE(outcome_.restarted.empty());
  EXPECT_TRUE(has(up(shop_, {.overrides = {"services.app.data.size=2GB"}}), "cannot shrink"));
}

TEST_F(DataRuleTest, VolumesWithAndWithoutFoldersAreOpenedByTheConversionsOfAllReleases) {
  for (const bool first : {false, true}) {
    world_ = {};
    for (const bool is_released : {true, false}) {
      for (const bool has_folders : {first, !first}) {
        wiki_.private_network = has_folders;
        EXPECT_EQ(up(wiki_, {.is_released = is_released, .is_converted = true}), "");
      }
    }
  }
}

}  // namespace
}  // namespace meseta::convert
