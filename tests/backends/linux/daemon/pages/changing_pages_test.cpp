// Pages that are written in steps while the cluster changes between the steps.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/daemon/endpoints/operators/present_tasks.hpp"
#include "backends/linux/daemon/pages/master_pages.hpp"
#include "engine/resources/json_value.hpp"
#include "tests/builders/acls.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta {
namespace {

using Names = std::multiset<std::string>;

// Each request for a part makes one step of the page.
class HastyClock final : public Clock {
 public:
  [[nodiscard]] Time now() const override { return time_ = time_ + seconds(1); }
  void wake(Time) override {}
  [[nodiscard]] Time local(NodeId, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId, Time local) const override { return local; }

 private:
  mutable Time time_;
};

// One framework runs tasks on one agent. Other agents and frameworks come and go.
class ChangingCluster {
 public:
  explicit ChangingCluster(std::vector<Acl> list = {})
      : m_({.allocator = {.batch = std::nullopt}, .acls = acls(std::move(list))}) {
    m_.elect();
    agent_ = m_.admit_agent(kAgent, agent_info("cpus:100;mem:10000"));
    framework_ = m_.admit_framework(kFramework);
  }

  void launch() {
    const std::string name = "t" + std::to_string(++made_);
    m_.advance(seconds(1));
    OfferId offer;
    for (const Offers& offers : m_.said<Offers>(kFramework)) {
      for (const Offer& one : offers.offers) {
        if (one.agent == agent_) offer = one.id;
      }
    }
    if (!offer.valid()) return;
    m_.say(kFramework, launch_on({offer}, {task(name, agent_, "cpus:0.1;mem:32")}, Duration{}));
    tasks_.insert(name);
  }
  void end_task(std::size_t which) {
    if (tasks_.empty()) return;
    const auto task = std::next(tasks_.begin(), which % tasks_.size());
    m_.say(kAgent, Update{{.framework = framework_,
                           .agent = agent_,
                           .task = Text(*task),
                           .uuid = {5, 1},
                           .state = TaskState::Finished,
                           .latest_state = TaskState::Finished}});
    m_.say(kFramework, Ack{agent_, Text(*task), {5, 1}});
    tasks_.erase(task);
  }
  void add_agent() {
    const SessionId session{++sessions_};
    agents_[m_.admit_agent(session, agent_info("cpus:0.01;mem:32"))] = session;
  }
  void drop_agent(std::size_t which) {
    if (agents_.empty()) return;
    const auto agent = std::next(agents_.begin(), which % agents_.size());
    m_.say(agent->second, UnregisterAgent{});
    m_.store();
    agents_.erase(agent);
  }
  void add_framework() {
    const SessionId session{++sessions_};
    frameworks_[m_.admit_framework(session)] = session;
    m_.say(session, Suppress{});
  }
  void end_framework(std::size_t which) {
    if (frameworks_.empty()) return;
    const auto framework = std::next(frameworks_.begin(), which % frameworks_.size());
    end(framework->second);
    frameworks_.erase(framework);
  }
  void end(SessionId framework) {
    m_.say(framework, Teardown{});
    // The argument for observers.
    pages_.master_history().handled({.now = m_.now(), .event = {.body = bodies_.make(Teardown{})}},
                                    m_.wants());
    m_.store();
  }

  void change(std::uint32_t choice) {
    const std::size_t which = choice / 6;
    switch (choice % 6) {
      case 0:
        return launch();
      case 1:
        return end_task(which);
      case 2:
        return add_agent();
      case 3:
        return drop_agent(which);
      case 4:
        return add_framework();
      default:
        return end_framework(which);
    }
  }

  // `between` is called after each part.
  template <class Between>
  JsonValue page(std::string_view path, const std::string& query, Between between) {
    const auto page = pages_.get(path, {.query = query}, reader);
    std::string text;
    for (HttpPart made = HttpPart::More; made == HttpPart::More;) {
      made = page->next_part(text);
      EXPECT_NE(made, HttpPart::Broken);
      between();
    }
    const auto value = parse_json(text);
    EXPECT_TRUE(value.has_value()) << text;
    return value ? *value : JsonValue();
  }

  // `between` is called after each step. Returns the tasks that were there at the instant.
  template <class Between>
  Names present_tasks(Between between) {
    MasterHistory& history = pages_.master_history();
    history.follow_news(const_cast<Master&>(m_.master()));
    const auto read_news = [&] {
      history.handled({.now = m_.now(), .event = {.body = bodies_.make(Teardown{})}}, {});
    };
    read_news();
    PresentTasks present(m_.master(), history);
    while (present.copy_batch()) {
      between();
      read_news();
    }
    present.finish();
    Names names;
    while (const auto next = present.take()) {
      if (next->task.info) names.insert(next->task.info->name.str());
    }
    return names;
  }

  [[nodiscard]] Names tasks() const { return {tasks_.begin(), tasks_.end()}; }
  [[nodiscard]] Names agents() const { return ids(agents_); }
  [[nodiscard]] Names frameworks() const { return ids(frameworks_); }
  [[nodiscard]] std::string framework() const { return to_string(framework_); }

  Subject reader;

 private:
  struct Nobody final : Observer {
    void handled(const Handled&, std::span<const Want>) override {}
  };

  template <class Id>
  static Names ids(const std::map<Id, SessionId>& all) {
    Names names;
    for (const auto& [id, session] : all) names.insert(to_string(id));
    return names;
  }

  Bodies bodies_;
  MasterHarness m_;
  Nobody nobody_;
  HastyClock clock_;
  MasterPages pages_{m_.master(), clock_, {}, nobody_};
  AgentId agent_;
  FrameworkId framework_;
  std::set<std::string> tasks_;
  std::map<AgentId, SessionId> agents_;
  std::map<FrameworkId, SessionId> frameworks_;
  std::uint32_t sessions_ = 100;
  int made_ = 0;
};

// The ids in a list of an object.
Names shown(const JsonValue& object, std::string_view list) {
  Names ids;
  const JsonValue* const found = object.find(list);
  if (found == nullptr) return ids;
  for (const JsonValue& item : found->items) ids.insert(item.find("id")->text);
  return ids;
}

// A running or an ended one.
JsonValue framework_on(const JsonValue& page, const std::string& id) {
  for (const char* const list : {"frameworks", "completed_frameworks"}) {
    for (const JsonValue& item : page.find(list)->items) {
      if (item.find("id")->text == id) return item;
    }
  }
  return {};
}

Names both(const Names& a, const Names& b) {
  Names all = a;
  all.insert(b.begin(), b.end());
  return all;
}

bool has_all(const Names& all, const Names& some) {
  return std::all_of(some.begin(), some.end(), [&](const auto& one) { return all.contains(one); });
}

Names stayed(const Names& before, const Names& after) {
  Names names;
  std::set_intersection(before.begin(), before.end(), after.begin(), after.end(),
                        std::inserter(names, names.end()));
  return names;
}

bool once(const Names& all, const Names& some) {
  return std::all_of(some.begin(), some.end(),
                     [&](const auto& one) { return all.count(one) == 1; });
}

struct Story {
  ChangingCluster cluster;
  std::vector<std::uint32_t> changes = *rc::gen::container<std::vector<std::uint32_t>>(
      200, rc::gen::inRange<std::uint32_t>(0, 6'000));
  std::size_t next = 0;

  Story() {
    for (int i = 0; i < 40; ++i) go_on();
  }
  // The changes must stop: a page ends only if fewer entries are added than it writes meanwhile. It
  // contains only the last fifty ended ones.
  void go_on() {
    if (next < changes.size()) cluster.change(changes[next++]);
  }
};

RC_GTEST_PROP(ChangingPages, TasksThatAreCopiedInStepsAreThoseOfTheLastInstant, ()) {
  Story story;
  const Names copied = story.cluster.present_tasks([&] {
    for (int i = 0; i < 10; ++i) story.go_on();
  });
  RC_ASSERT(copied == story.cluster.tasks());
}

RC_GTEST_PROP(ChangingPages, TheStateHasAllLastingObjects, ()) {
  Story story;
  ChangingCluster& cluster = story.cluster;
  const Names tasks = cluster.tasks();
  const Names agents = cluster.agents();
  const Names frameworks = cluster.frameworks();
  const JsonValue page = cluster.page("/state", "", [&] { story.go_on(); });

  RC_ASSERT(once(shown(page, "slaves"), stayed(agents, cluster.agents())));
  RC_ASSERT(once(shown(page, "frameworks"), stayed(frameworks, cluster.frameworks())));
  RC_ASSERT(
      has_all(both(shown(page, "frameworks"), shown(page, "completed_frameworks")), frameworks));
  const JsonValue owner = framework_on(page, cluster.framework());
  RC_ASSERT(once(shown(owner, "tasks"), stayed(tasks, cluster.tasks())));
  RC_ASSERT(has_all(both(shown(owner, "tasks"), shown(owner, "completed_tasks")), tasks));
}

TEST(ChangingPages, ThePartsOfTheStateHaveEachLastingAgentOnce) {
  ChangingCluster cluster;
  for (int i = 0; i < 3; ++i) cluster.launch();
  for (int i = 0; i < 1'100; ++i) cluster.add_agent();
  const JsonValue first = cluster.page("/state", "part=first", [] {});
  const std::string next = first.find("next_part")->text;
  cluster.drop_agent(999);
  ASSERT_FALSE(cluster.agents().contains(next));
  cluster.drop_agent(5);
  const JsonValue second = cluster.page("/state", "part=" + next, [] {});

  EXPECT_EQ(shown(first, "slaves").size(), 1'000U);
  EXPECT_EQ(shown(first.find("slaves")->items.at(0), "tasks"), cluster.tasks());
  EXPECT_TRUE(once(both(shown(first, "slaves"), shown(second, "slaves")), cluster.agents()));
  EXPECT_EQ(shown(second, "frameworks"), Names{cluster.framework()});
  EXPECT_EQ(second.find("next_part")->text, "");
}

RC_GTEST_PROP(ChangingPages, AllTasksAreListedInAnyOrder, ()) {
  Story story;
  const Names tasks = story.cluster.tasks();
  const std::string order = *rc::gen::element<std::string>("asc", "desc");
  const JsonValue page =
      story.cluster.page("/tasks", "limit=-1&order=" + order, [&] { story.go_on(); });
  RC_ASSERT(has_all(shown(page, "tasks"), tasks));
}

RC_GTEST_PROP(ChangingPages, SummariesAreWhole, ()) {
  Story story;
  const Names agents = story.cluster.agents();
  const JsonValue summary = story.cluster.page("/state-summary", "", [&] { story.go_on(); });
  RC_ASSERT(once(shown(summary, "slaves"), stayed(agents, story.cluster.agents())));
  const JsonValue roles = story.cluster.page("/roles", "", [&] { story.go_on(); });
  RC_ASSERT(roles.find("roles")->items.size() == 1);
}

TEST(ChangingPages, AFrameworkThatCompletesMeanwhileKeepsItsTasks) {
  for (int parts = 0; parts < 60; ++parts) {
    ChangingCluster cluster;
    for (int i = 0; i < 4; ++i) cluster.launch();
    const Names tasks = cluster.tasks();
    int left = parts;
    const auto between = [&] {
      if (left-- == 0) cluster.end(kFramework);
    };
    const std::string path = parts % 2 == 0 ? "/state" : "/tasks";
    const JsonValue page = cluster.page(path, "order=asc", between);
    Names all = shown(page, "tasks");
    if (path == "/state") {
      for (const char* const list : {"frameworks", "completed_frameworks"}) {
        for (const JsonValue& framework : page.find(list)->items) {
          all = both(all, both(shown(framework, "tasks"), shown(framework, "completed_tasks")));
        }
      }
    }
    EXPECT_TRUE(has_all(all, tasks)) << path << " after " << parts;
  }
}

TEST(ChangingPages, HiddenObjectsAreOnNoPage) {
  const std::vector<Acl> list{{Action::ViewFrameworks, some({"foo"}), none()}};
  ChangingCluster cluster(list);
  cluster.launch();
  for (const char* const path : {"/state", "/frameworks", "/tasks", "/state-summary", "/roles"}) {
    for (const bool hidden : {false, true}) {
      cluster.reader = hidden ? principal("foo") : unauthenticated();
      bool named = false;
      const std::function<void(const JsonValue&)> look = [&](const JsonValue& value) {
        named = named || value.text == cluster.framework() || value.text == "t1";
        for (const JsonValue& item : value.items) look(item);
      };
      for (const char* const query : {"", "part=first"}) {
        look(cluster.page(path, query, [] {}));
        EXPECT_EQ(std::exchange(named, false), !hidden) << path << '?' << query;
      }
    }
  }
}

}  // namespace
}  // namespace meseta
