// The ranks that the module keeps are those that the script would give.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "tests/modules/lua/lua_cluster.hpp"

namespace meseta::lua_ranks_test {
namespace {

struct Question {
  std::string hostname = "a";
  std::string domain = "eu/a";
  std::string attributes = "rack:1";
  std::string total = "cpus:8;gpus:2";
  std::string free = "cpus:4;gpus:2";
  std::string task = "cpus:1";  // Empty: an ordinary offer.
  std::uint32_t cards = 0;
  std::uint32_t used_milli = 0;  // The used part of each of the first two cards.
};

class Asker {
 public:
  explicit Asker(const std::string& script, ModuleParameters parameters = {})
      : module_(script, std::move(parameters)), policy_(module_.in({}).policy_maker->make()) {}

  Rank rank(const Question& question = {}) {
    const AgentFacts facts = AgentFacts::of(Text(question.hostname), question.domain,
                                            *parse_attributes(question.attributes));
    const Quantities total = resources(question.total).scalars();
    const Resources needs = resources(question.task);
    const PolicyTask task{needs, question.cards};
    Resources free = agent_resources(question.free);
    if (question.used_milli > 0) {
      free -= Resources(Resource::of(*free.cards().tightest(2, question.used_milli)));
    }
    const auto rank = policy_->rank_agent({facts, total}, free, needs.empty() ? nullptr : &task);
    EXPECT_EQ(module_.failures, "");
    return rank.value_or(Rank{});
  }
  std::int64_t number(const Question& question = {}) {
    const Ratio first = rank(question).keys[0];
    return first.part / first.whole;
  }
  void admit() { EXPECT_TRUE(policy_->admits(Text("role"), Text("framework"), {{}, {}})); }

 private:
  LuaPolicy module_;
  std::unique_ptr<AllocationPolicy> policy_;
};

// A script whose rank is different with each call, and that keeps no trace of it: the address of
// its argument. The long text puts off the next collection of garbage, so none is used twice.
std::string by_address(const std::string& parameters, const std::string& body = "") {
  return "long = 'x' for _ = 1, 20 do long = long .. long end function rank_agent(" + parameters +
         ") " + body + " return tonumber(string.format('%p', agent)) end";
}

// Whether the script is called again for this question, after it has answered the default one.
bool is_called_for(const Question& question, const std::string& body = "",
                   const std::string& before = "", ModuleParameters parameters = {}) {
  Asker asker(before + " " + by_address("agent, task", body), std::move(parameters));
  const Rank first = asker.rank();
  return (asker.rank(question) <=> first) != 0;
}

TEST(LuaRanks, AScriptIsAskedOnlyAboutWhatHasChanged) {
  EXPECT_FALSE(is_called_for({}));
  EXPECT_TRUE(is_called_for({.total = "cpus:9;gpus:2"}));
  EXPECT_TRUE(is_called_for({.free = "cpus:3;gpus:2"}));
  EXPECT_TRUE(is_called_for({.task = "cpus:2"}));
  EXPECT_TRUE(is_called_for({.task = ""}));
}

TEST(LuaRanks, EqualAgentsShareARankUnlessTheScriptReadsTheirFacts) {
  EXPECT_FALSE(is_called_for({.hostname = "b"}));
  EXPECT_TRUE(is_called_for({.hostname = "b"}, "local _ = agent.zone"));
  EXPECT_FALSE(is_called_for({}, "local _ = agent.zone"));
}

TEST(LuaRanks, TheTaskDoesNotCountIfTheFunctionDoesNotTakeIt) {
  Asker asker(by_address("agent"));
  EXPECT_EQ(asker.number(), asker.number({.task = "cpus:2"}));
}

TEST(LuaRanks, HaveALimit) {
  EXPECT_TRUE(is_called_for({}, "", "", {{"ranks_max", "0"}}));
  Asker asker(by_address("agent"), {{"ranks_max", "2"}});
  const std::int64_t first = asker.number();
  asker.number({.free = "cpus:1"});
  EXPECT_EQ(asker.number(), first);
  asker.number({.free = "cpus:2"});
  EXPECT_NE(asker.number(), first);
}

TEST(LuaRanks, AreNotKeptForAScriptWithLargeTables) {
  const auto with = [](int entries) {
    return "local t = {} for i = 1, " + std::to_string(entries) + " do t[i] = i end";
  };
  EXPECT_FALSE(is_called_for({}, "local _ = t", with(450)));
  EXPECT_TRUE(is_called_for({}, "local _ = t", with(500)));
}

TEST(LuaRanks, AScriptThatCountsItsCallsSeesEachOne) {
  for (const char* const script : {
           "local n = 0 function rank_agent() n = n + 1 return n end",
           "function rank_agent() n = (n or 0) + 1 return n end",
           "local t = {{n = 0}} function rank_agent() t[1].n = t[1].n + 1 return t[1].n end",
           "local t = {} function rank_agent() table.insert(t, true) return #t end",
           "local t = {1, 2, 3} function rank_agent() return 4 - table.remove(t) end",
           "local s = '' function rank_agent() s = s .. 'x' return #s end",
           "local step = pairs({1, 2, 3}) function rank_agent() return (step()) end",
           // NOLINTNEXTLINE(bugprone-suspicious-missing-comma): the two lines are one script.
           "local n = 0 function string.up() n = n + 1 return n end "
           "function rank_agent() return (''):up() end",
       }) {
    Asker asker(script);
    for (int call = 1; call <= 3; ++call) EXPECT_EQ(asker.number(), call) << script;
  }
}

TEST(LuaRanks, FollowWhatAnotherFunctionHasChanged) {
  Asker asker(R"(local n = 0
    function admits() n = n + 1 return true end
    function rank_agent() return n end)");
  EXPECT_EQ(asker.number(), 0);
  asker.admit();
  EXPECT_EQ(asker.number(), 1);
}

TEST(LuaRanks, AnAgentThatTheScriptKeepsHasItsOwnFacts) {
  Asker asker(R"(local first
    function rank_agent(agent)
      if not first then first = agent return 0 end
      return first.attributes.rack
    end)");
  asker.rank({.attributes = "rack:7"});
  EXPECT_EQ(asker.number({.attributes = "rack:8"}), 7);
}

Question any_question() {
  const auto one_of = [](auto... texts) { return std::string(*rc::gen::element(+texts...)); };
  Question question{.hostname = one_of("a", "a-long-hostname"),
                    .domain = one_of("", "eu/a", "eu/bb"),
                    .attributes = one_of("rack:1", "rack:2"),
                    .total = one_of("cpus:8;gpus:2", "cpus:8;gpus:2;licences:1"),
                    .free = one_of("cpus:4;gpus:2", "cpus:4;gpus:3", "cpus:4;gpus:2;licences:1"),
                    .task = one_of("", "cpus:1", "cpus:1;gpus:1")};
  if (question.task.ends_with("gpus:1")) question.cards = *rc::gen::element(0U, 2U);
  question.used_milli = *rc::gen::element(0U, 500U);  // 3 cards then have as much as 2 whole ones.
  return question;
}

RC_GTEST_PROP(LuaRanks, AreTheSameAsIfNoneWereKept, ()) {
  const std::string script =
      "local n = 0 function rank_agent(...) local a, task = ... " +
      std::string(*rc::gen::element<const char*>(
          "return #a.free_cards, a.free.licences, a.total.licences, task and task.cards or -1",
          "return #a.hostname, #(a.zone or ''), a.attributes.rack",
          "return task and a.attributes.rack or 0",
          "local sum = 0 for _, v in pairs(a) do sum = sum + (type(v) == 'string' and #v or 1) end "
          "return sum",
          "a.zone = nil return a.zone and 1 or 0, #a.hostname",
          "a.hostname = 'mine' return a.attributes.rack, #a.hostname",
          "if a.free.licences > 0 and not task then n = n + 1 end return n",
          "a.free.cpus = a.free.cpus - 1 return a.free.cpus")) +
      " end";
  Asker plain(script, {{"ranks_max", "0"}});
  Asker keeping(script, {{"ranks_max", *rc::gen::element<const char*>("1", "5", "1000")}});
  for (int i = 0; i < 60; ++i) {
    const Question question = any_question();
    RC_ASSERT(std::is_eq(keeping.rank(question) <=> plain.rank(question)));
  }
}

}  // namespace
}  // namespace meseta::lua_ranks_test
