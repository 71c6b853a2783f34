// What a script can see and do, and its limits.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/modules/lua/lua_cluster.hpp"

namespace meseta::lua_script_test {
namespace {

using ::testing::HasSubstr;

// The failure of a script that is asked about one agent. Empty: none.
std::string asked(const std::string& script, ModuleParameters parameters = {}) {
  LuaCluster cluster(script, std::move(parameters));
  cluster.allocator.add_agent(
      Allocation::agent_id(1), agent_resources("cpus:1.5;gpus:2;licences:3"), cluster.now,
      AgentFacts::of(Text("host"), "eu/a",
                     *parse_attributes("os:debian;rack:7;ports:[1-2];os:other")));
  cluster.framework(1, {"eng/web"});
  cluster.framework(2, {"eng/web"});
  EXPECT_EQ(cluster.run().size(), 1U);
  return cluster.failures;
}

std::string in_a_decision(const std::string& body, ModuleParameters parameters = {}) {
  return asked("function rank_agent(agent, task)\n" + body + "\nend", std::move(parameters));
}

TEST(LuaScript, SeesTheAgent) {
  EXPECT_EQ(in_a_decision(R"(local a = agent.attributes
      error(table.concat({agent.hostname, agent.region, agent.zone, a.os, a.rack, a.ports, agent.total.licences,
          agent.free.cpus, agent.free.absent, #agent.free_cards, agent.free_cards[1], tostring(task)}, " "), 0))"),
            "host eu a debian 7 [1-2] 3 1.5 0 2 1 nil");
}

TEST(LuaScript, SeesTheClientAndTheCluster) {
  EXPECT_EQ(asked(R"(function rank_client(c, cluster)
      error(table.concat({c.role, c.framework, c.weight, c.held.cpus, tostring(c.share), cluster.total.gpus,
          table.concat(cluster.resources, ",")}, " "), 0) end)"),
            "eng/web framework-1 1 0 0.0 2 cpus,gpus,licences");
}

TEST(LuaScript, ReachesNothingOutsideAndNothingRandom) {
  EXPECT_EQ(
      in_a_decision(R"(local names = {}
      for _, library in ipairs({_ENV, math, string, table}) do
        for name in pairs(library) do table.insert(names, name) end
      end
      error(table.concat(names, " ") .. " " .. tostring(("").rep), 0))"),
      "assert error ipairs math pairs rank_agent ratio select string table tonumber tostring type "
      "abs ceil floor fmod huge max min sqrt tointeger byte format len lower sub upper "
      "concat insert remove unpack nil");
}

TEST(LuaScript, RatiosAreExact) {
  EXPECT_EQ(in_a_decision(R"(
      assert(ratio(1e12, 1e12 + 0.001) < ratio(1e12 + 0.001, 1e12 + 0.002))
      assert(ratio(1, 3) == ratio(2, 3, 2) and ratio(1, 4) <= 0.25 and 0.25 <= ratio(1, 4))
      assert(-ratio(1, 3) < 0 and ratio(4e12) < math.huge and -math.huge < ratio(-4e12))
      return 0)"),
            "");
  EXPECT_THAT(in_a_decision("return ratio(1, 0)"),
              HasSubstr("#2 to 'ratio' (expected at least 0.001)"));
  EXPECT_THAT(in_a_decision("return ratio(1, 1, 1049)"),
              HasSubstr("a weight from 0.001 to 1048.576"));
  EXPECT_THAT(in_a_decision("return ratio(5e12)"), HasSubstr("expected a number up to 4.5e12"));
}

TEST(LuaScript, AnErrorNamesItsLine) {
  EXPECT_EQ(in_a_decision("\nreturn task.needs"), "3: attempt to index a nil value (local 'task')");
  EXPECT_EQ(in_a_decision("error({})"), "1: rank_agent raised an error that is not a string");
  EXPECT_EQ(in_a_decision(""), "1: rank_agent returned 0 values; expected 1 to 4");
  EXPECT_EQ(in_a_decision("return 1, 2, 3, 4"), "");
  EXPECT_EQ(in_a_decision("return 1, 2, 3, 4, 5"),
            "1: rank_agent returned 5 values; expected 1 to 4");
  EXPECT_EQ(in_a_decision("return 1, '2'"),
            "1: rank_agent returned a string value; expected a number or a ratio");
  EXPECT_EQ(in_a_decision("return 0/0"),
            "1: rank_agent returned a NaN value; expected a number or a ratio");
  EXPECT_EQ(asked("\nfunction admits() end"),
            "2: admits returned a nil value; expected true or false");
}

TEST(LuaScript, HasALimitOfInstructionsForEachDecision) {
  EXPECT_EQ(
      in_a_decision("while true do end"),
      "2: more than 100000 instructions executed; shorten the script, or raise instructions_max");
  // Six instructions, and one for each round.
  EXPECT_EQ(in_a_decision("for _ = 1, 94 do end return 0", {{"instructions_max", "100"}}), "");
  EXPECT_THAT(in_a_decision("for _ = 1, 95 do end return 0", {{"instructions_max", "100"}}),
              HasSubstr("more than 100 instructions"));
  LuaCluster cluster("function rank_agent() for _ = 1, 90 do end return 0 end",
                     {{"instructions_max", "100"}});
  cluster.framework(1);
  for (std::uint32_t n = 1; n <= 10; ++n) cluster.agent(n);
  EXPECT_EQ(cluster.run().size(), 10U);
  EXPECT_EQ(cluster.failures, "");
}

TEST(LuaScript, WorkOnTablesCountsToo) {
  const std::string thousand = "local t = {} for i = 1, 1000 do table.insert(t, i) end\n";
  EXPECT_EQ(in_a_decision(thousand + "for _ = 1, 100 do pairs(t) end return table.remove(t)"), "");
  for (const std::string work : {"pairs(t)", "table.insert(t, 1, 0)", "table.concat(t)"}) {
    EXPECT_EQ(in_a_decision(thousand + "for _ = 1, 101 do " + work + " end return 0"),
              "3: more than 100000 table entries visited; use fewer, or raise instructions_max");
  }
}

TEST(LuaScript, PairsSkipsWhatWasRemoved) {
  EXPECT_EQ(in_a_decision("local t, seen = {a = 1, b = 2, c = 3}, ''\n"
                          "for key in pairs(t) do t.b = nil seen = seen .. key end error(seen, 0)"),
            "ac");
}

TEST(LuaScript, HasALimitOfMemoryForWhatItKeeps) {
  EXPECT_EQ(
      in_a_decision("local s = 'x' while true do s = s .. s end"),
      "1: rank_agent needs more than 16777216 bytes; keep less data, or raise memory_bytes_max");
  EXPECT_EQ(in_a_decision("for i = 1, 9000 do local garbage = {i, i, i, i} end return 0",
                          {{"memory_bytes_max", "262144"}}),
            "");
  EXPECT_THAT(in_a_decision("local function f() return 1 + f() end return f()",
                            {{"instructions_max", "100000000"}}),
              ::testing::AnyOf(HasSubstr("needs more than"), HasSubstr("stack overflow")));
}

TEST(LuaScript, IsRefusedAtTheStartIfItCannotDecide) {
  EXPECT_EQ(LuaPolicy("\nfunction (").error(), "2: <name> expected near '('");
  EXPECT_THAT(LuaPolicy("").error(), HasSubstr("the script defines no policy function"));
  EXPECT_THAT(LuaPolicy("admits = true").error(),
              HasSubstr("admits is a boolean; expected a function"));
  EXPECT_THAT(LuaPolicy("while true do end").error(), HasSubstr("more than 100000 instructions"));
  EXPECT_THAT(LuaPolicy("\x1bLuaT").error(), HasSubstr("not UTF-8 text"));
  EXPECT_THAT(LuaPolicy("absent.lua").error(), HasSubstr("No such file or directory"));
}

TEST(LuaScript, MayComeFromAnyEditorAndHaveAMebibyte) {
  const std::string script =
      "\xef\xbb\xbf-- A comment.\r\nfunction admits()\r\n return true\r\nend";
  EXPECT_EQ(asked(script), "");
  const std::string largest = script + std::string((1U << 20U) - script.size(), ' ');
  EXPECT_EQ(LuaPolicy(largest).error(), "");
  EXPECT_THAT(LuaPolicy(largest + " ").error(), HasSubstr("at most 1 MiB"));
}

TEST(LuaScript, ParametersHaveBounds) {
  const auto error_with = [](const std::string& key, std::uint64_t value) {
    return LuaPolicy("drf.lua", {{key, std::to_string(value)}}).error();
  };
  for (const auto& [key, min, max] : {std::tuple{"instructions_max", 100U, 100'000'000U},
                                      {"memory_bytes_max", 1U << 18U, 1U << 30U},
                                      {"ranks_max", 0U, 1U << 24U}}) {
    EXPECT_EQ(error_with(key, min), "");
    EXPECT_EQ(error_with(key, max), "");
    EXPECT_THAT(error_with(key, min - 1), HasSubstr("expected " + std::to_string(min) + " to"));
    EXPECT_THAT(error_with(key, max + 1), HasSubstr(" to " + std::to_string(max)));
  }
  EXPECT_THAT(error_with("scrip", 1), HasSubstr("unknown parameter 'scrip'"));
}

}  // namespace
}  // namespace meseta::lua_script_test
