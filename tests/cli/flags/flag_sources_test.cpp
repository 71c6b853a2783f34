#include "cli/flags/flag_sources.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <vector>

#include "engine/base/try.hpp"
#include "tests/cli/program.hpp"

namespace meseta::cli {
namespace {

// A variable that is in the environment as long as the object exists.
class Variable {
 public:
  Variable(const char* name, const char* value) : name_(name) { setenv(name, value, 1); }
  Variable(const Variable&) = delete;
  Variable& operator=(const Variable&) = delete;
  ~Variable() { unsetenv(name_); }

 private:
  const char* name_;
};

CommandLine line() {
  return {.command = "master",
          .summary = "Run it.",
          .flags = {{.name = "config", .value = "FILE"},
                    {.name = "work-dir", .value = "DIR"},
                    {.name = "logging-level", .value = "LEVEL", .alias = "log-level"},
                    {.name = "acls", .value = "JSON"},
                    {.name = "attributes", .value = "ENTRIES"},
                    {.name = "insecure"}},
          .configurable = true};
}

Result<Flags> parse(const std::vector<std::string>& arguments) {
  auto flags = parse_flags(line(), arguments);
  if (!flags) return flags;
  TRY(add_sources(line(), *flags));
  return flags;
}

std::string error(const Scratch& scratch, const std::string& text) {
  const std::string path = scratch.write("c.yaml", text);
  const auto parsed = parse({"--config", path});
  return parsed ? "" : parsed.error().message.substr(path.size());
}

TEST(FlagSources, HaveAnOrderOfPrecedence) {
  const Scratch scratch;
  const std::vector<std::string> file{"--config", scratch.write("c.yaml", "work_dir: file\n")};
  EXPECT_EQ(parse(file)->get("work-dir"), "file");
  const Variable of_mesos("MESOS_WORK_DIR", "mesos");
  EXPECT_EQ(parse(file)->get("work-dir"), "mesos");
  const Variable ours("MESETA_WORK_DIR", "ours");
  EXPECT_EQ(parse(file)->get("work-dir"), "ours");
  EXPECT_EQ(parse({"--work-dir", "line", file[0], file[1]})->get("work-dir"), "line");
}

TEST(FlagSources, AliasesAreKnownEverywhere) {
  const Scratch scratch;
  EXPECT_EQ(parse({"--log_level=info"})->get("logging-level"), "info");
  EXPECT_THAT(parse({"--log-levl=info"}).error().message,
              ::testing::EndsWith("did you mean --log-level?"));
  EXPECT_EQ(parse({"--config", scratch.write("c.yaml", "log-level: info")})->get("logging-level"),
            "info");
  const Variable variable("MESETA_LOG_LEVEL", "error");
  EXPECT_EQ(parse({})->get("logging-level"), "error");
}

TEST(FlagSources, AnEmptyVariableIsIgnored) {
  const Variable variable("MESETA_WORK_DIR", "");
  EXPECT_EQ(parse({})->get("work-dir"), std::nullopt);
}

CommandLine line_of_mesos() {
  CommandLine names = line();
  names.flags = {{.name = "agent-ping-timeout", .value = "DURATION"},
                 {.name = "authenticate-frameworks"},
                 {.name = "authenticate-http-readwrite"},
                 {.name = "standby"}};
  return names;
}

TEST(FlagSources, OldNamesOfMesosAreKnown) {
  const Variable old("MESOS_SLAVE_PING_TIMEOUT", "1secs");
  const Variable authenticate("MESOS_AUTHENTICATE", "1");
  const Variable callers("MESOS_AUTHENTICATE_HTTP", "true");
  auto flags = *parse_flags(line_of_mesos(), {});
  ASSERT_TRUE(add_sources(line_of_mesos(), flags));
  EXPECT_EQ(flags.get("agent-ping-timeout"), "1secs");
  EXPECT_TRUE(flags.has("authenticate-frameworks"));
  EXPECT_TRUE(flags.has("authenticate-http-readwrite"));
  const Variable present("MESOS_AGENT_PING_TIMEOUT", "2secs");
  flags = *parse_flags(line_of_mesos(), {});
  ASSERT_TRUE(add_sources(line_of_mesos(), flags));
  EXPECT_EQ(flags.get("agent-ping-timeout"), "2secs");
  const std::vector<std::string> arguments{"--slave_ping_timeout=3secs"};
  EXPECT_EQ(parse_flags(line_of_mesos(), arguments)->get("agent-ping-timeout"), "3secs");
}

TEST(FlagSources, UnknownVariablesAreToldWithTheMostSimilarName) {
  const CommandLine other{.command = "agent", .flags = {{.name = "attributes", .value = "TEXT"}}};
  const Variable misspelled("MESOS_WORKDIR", "w");
  const Variable unlike("MESETA_QWERTYUIOP", "1");
  const Variable of_another("MESOS_ATTRIBUTES", "a:b");
  const Variable of_a_task("MESOS_SANDBOX", "/");
  const Variable of_another_program("OTHER_WORKDIR", "w");
  EXPECT_THAT(unknown_variables(line(), {&other}),
              ::testing::ElementsAre("MESETA_QWERTYUIOP: unknown flag, ignored",
                                     "MESOS_WORKDIR: unknown flag, ignored; did you mean "
                                     "MESETA_WORK_DIR?"));
}

// A rule that is ignored would leave the cluster open.
TEST(FlagSources, WhatProtectsTheClusterIsNotIgnored) {
  {
    const Variable rules("MESOS_FIREWALL_RULES", "{}");
    EXPECT_THAT(parse({}).error().message,
                ::testing::StartsWith("MESOS_FIREWALL_RULES: endpoint rules"));
  }
  EXPECT_THAT(parse({"--firewall_rules={}"}).error().message,
              ::testing::StartsWith("--firewall_rules: endpoint rules"));
  const Scratch scratch;
  EXPECT_THAT(error(scratch, "firewall_rules: {}"),
              ::testing::StartsWith(":1:1: firewall_rules: endpoint rules"));
}

// Some programs that read a file of variables leave its quotes and CRLF in the values.
TEST(FlagSources, QuotesAndLineEndsDoNotBelongToAVariable) {
  const Variable quote_input("MESOS_WORK_DIR", "\"/var/lib/mesos\"\r");
  EXPECT_EQ(parse({})->get("work-dir"), "/var/lib/mesos");
  const Variable truth("MESETA_INSECURE", "true\r");
  EXPECT_TRUE(parse({})->has("insecure"));
  const Variable json("MESETA_ACLS", R"({"permissive": false})");
  EXPECT_EQ(parse({})->get("acls"), R"({"permissive": false})");
}

CommandLine client_line() {
  return {.command = "execute",
          .flags = {{.name = "config", .value = "FILE"},
                    {.name = "master", .value = "HOST:PORT"},
                    {.name = "name", .value = "NAME"},
                    {.name = "credential", .value = "JSON"},
                    {.name = "ssl-enabled"},
                    {.name = "ssl-verify-server-cert", .value = "BOOL"}}};
}

Result<Flags> parse_client(const std::vector<std::string>& arguments) {
  const CommandLine master = line();
  auto flags = parse_flags(client_line(), arguments);
  if (!flags) return flags;
  TRY(add_sources(client_line(), *flags, {&master}));
  return flags;
}

TEST(FlagSources, AClientTakesOnlyItsConnectionFromThem) {
  const Scratch scratch;
  const std::string path =
      scratch.write("c.yaml", "master: a:1\ncredential: {principal: p, secret: s}\nwork_dir: w\n");
  const Variable name("MESETA_NAME", "n");
  const Variable config("MESETA_CONFIG", path.c_str());
  auto flags = parse_client({});
  ASSERT_TRUE(flags) << flags.error().message;
  EXPECT_EQ(flags->get("master"), "a:1");
  EXPECT_EQ(flags->get("credential"), R"({"principal":"p","secret":"s"})");
  EXPECT_FALSE(flags->has("name"));
  const Variable master("MESOS_MASTER", "b:2");
  EXPECT_EQ(parse_client({})->get("master"), "b:2");
  EXPECT_EQ(parse_client({"--master", "c:3"})->get("master"), "c:3");
  const std::string wrong = scratch.write("wrong.yaml", "mastr: a:1\n");
  EXPECT_THAT(parse_client({"--config", wrong}).error().message,
              ::testing::EndsWith(":1:1: unknown flag 'mastr'; did you mean master?"));
}

TEST(FlagSources, AClientWarnsOfVariablesLikeItsOwn) {
  const CommandLine master = line();
  const Variable misspelled("MESETA_CREDENTAL", "c");
  const Variable unlike("MESETA_QWERTYUIOP", "1");
  const Variable of_a_daemon("MESOS_WORK_DIR", "w");
  EXPECT_THAT(unknown_variables(client_line(), {&master}),
              ::testing::ElementsAre("MESETA_CREDENTAL: unknown flag, ignored; did you mean "
                                     "MESETA_CREDENTIAL?"));
  EXPECT_THAT(unknown_variables({.command = "run"}, {&master}), ::testing::IsEmpty());
}

TEST(FlagSources, VariablesOfMesosForTlsAreKnown) {
  const Variable enabled("LIBPROCESS_SSL_ENABLED", "1");
  const Variable verify("LIBPROCESS_SSL_VERIFY_CERT", "0");
  const Variable other("LIBPROCESS_MASTER", "a:1");
  const auto flags = parse_client({});
  EXPECT_TRUE(flags->has("ssl-enabled"));
  EXPECT_EQ(flags->get("ssl-verify-server-cert"), "false");
  EXPECT_FALSE(flags->has("master"));
  EXPECT_EQ(parse_client({"--no-ssl-enabled"})->get("ssl-enabled"), "false");
}

TEST(FlagSources, AFlagWithoutAValueIsTrueOrFalse) {
  const Variable variable("MESETA_INSECURE", "true");
  EXPECT_TRUE(parse({})->has("insecure"));
  EXPECT_FALSE(parse({"--insecure=false"})->has("insecure"));
  const Variable wrong("MESETA_INSECURE", "yes");
  EXPECT_EQ(parse({}).error().message,
            "MESETA_INSECURE: --insecure: 'yes': expected true or false");
}

TEST(FlagSources, AMapInTheFileBecomesJson) {
  const Scratch scratch;
  const std::string path = scratch.write("c.yaml", "acls:\n  permissive: false\n  run_tasks: []\n");
  EXPECT_EQ(parse({"--config", path})->get("acls"), R"({"permissive":false,"run_tasks":[]})");
}

TEST(FlagSources, EntriesInTheFileCanBeAMapOrAList) {
  const Scratch scratch;
  const auto attributes = [&](const std::string& text) {
    return parse({"--config", scratch.write("c.yaml", text)})->get("attributes");
  };
  EXPECT_EQ(attributes("attributes: {rack: a1, zone: b}"), "rack:a1;zone:b");
  EXPECT_EQ(attributes("attributes:\n  - rack:a1\n  - zone: b\n"), "rack:a1;zone:b");
  EXPECT_EQ(attributes("attributes: {ports: [1-2, 4], disks: [a, b]}"),
            "ports:[1-2, 4];disks:{a, b}");
  EXPECT_EQ(attributes("attributes: [{name: a, type: SET}]"), R"([{"name":"a","type":"SET"}])");
  EXPECT_THAT(error(scratch, "attributes: {rack: {a: b}}"),
              ::testing::StartsWith(":1:13: --attributes: 'rack': found a map; expected"));
  EXPECT_THAT(error(scratch, "attributes: {rack: 'a;b'}"), ::testing::HasSubstr("found 'a;b'"));
  EXPECT_THAT(error(scratch, "attributes: [[a]]"), ::testing::HasSubstr("found a list"));
  EXPECT_EQ(error(scratch, "work_dir: [a, b]"),
            ":1:11: --work-dir: found a list; expected a single value, as on the command line");
}

TEST(FlagSources, ErrorsInTheFileHaveTheirPlace) {
  const Scratch scratch;
  EXPECT_EQ(error(scratch, "\nwork_dri: x"),
            ":2:1: unknown flag 'work_dri'; did you mean work-dir?");
  EXPECT_EQ(error(scratch, "config: x").substr(0, 28), ":1:1: unknown flag 'config';");
  EXPECT_EQ(error(scratch, "insecure: 1"), ":1:11: --insecure: '1': expected true or false");
  EXPECT_EQ(error(scratch, "work-dir: a\nwork_dir: b"), ":2:1: --work-dir is set twice");
  EXPECT_EQ(error(scratch, "work-dir:"), ":1:1: --work-dir: missing value");
  EXPECT_EQ(error(scratch, "- a"), ":1:1: found a list; expected flags such as 'port: 5050'");
  EXPECT_THAT(error(scratch, "a: ["), ::testing::HasSubstr("a list is not closed"));
  EXPECT_EQ(error(scratch, ""), "");
  EXPECT_THAT(parse({"--config", scratch.path("none")}).error().message,
              ::testing::StartsWith("--config: cannot read"));
}

TEST(FlagSources, AnErrorBeginsWithThePlaceOfItsFlag) {
  const Scratch scratch;
  const std::string path = scratch.write("c.yaml", "acls: x\n");
  const Variable variable("MESETA_WORK_DIR", "/");
  const auto flags = parse({"--config", path, "--logging-level", "x"});
  EXPECT_EQ(flags->placed("--acls: no"), path + ":1:7: --acls: no");
  EXPECT_EQ(flags->placed("--work-dir is '/'"), "MESETA_WORK_DIR: --work-dir is '/'");
  EXPECT_EQ(flags->placed("--logging-level is x"), "--logging-level is x");
  EXPECT_EQ(flags->placed("anything else"), "anything else");
}

}  // namespace
}  // namespace meseta::cli
