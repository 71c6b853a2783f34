// What parse_stack() makes of a text, and what a simulation adds for data and canaries.
#include "model/reader/services_file.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::services_file_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using Pairs = std::vector<std::pair<std::string, std::string>>;

std::string web(const std::string& keys) {
  return "services: [{name: web, image: x, " + keys + "}]\n";
}
std::string job(const std::string& keys) { return "jobs: [{name: j, image: x, " + keys + "}]\n"; }

std::string repeated(const std::string& text, int times) {
  std::string all;
  for (int i = 0; i < times; ++i) all += text;
  return all;
}

std::string error_of(const std::string& text, const std::vector<std::string>& overrides = {}) {
  const auto made = parse_stack({.name = "s.yaml", .text = text, .overrides = overrides});
  return made ? "" : made.error().message;
}

services::TaskSpec task_in(const ServicesFile& file) {
  const auto made = parse_stack(file);
  EXPECT_TRUE(made) << made.error().message;
  return made ? made->services.front().task : services::TaskSpec();
}

Result<Scenario> simulated(const std::string& text, std::vector<std::string>* warnings = nullptr) {
  testing::MemoryFiles files;
  return parse_scenario(text, "s.yaml", {}, files, warnings);
}

TEST(ServicesFile, DescribesAWholeApplication) {
  const auto stack = parse_stack({.text = R"(
namespace: shop
services:
  - {name: db, image: postgres:17, ports: [5432], data: {path: /var/lib/db, size: 10GB}}
  - name: web
    uses: [db, elsewhere]
    templates: [app.conf, {file: etc/x.cfg, signal: SIGHUP}]
    sidecars: [{name: logs, command: ./ship}]
    before: [{name: first, command: [echo, a b], resources: {mem: 1GB}}]
    agent_secrets: {KEY: shop/key}
    update: {canary: 1}
    priority: 80
  - {name: exporter, instances: all, command: ./export}
jobs:
  - {name: render, instances: 200, at_once: 20, command: ./render $INDEX}
)"});
  ASSERT_TRUE(stack) << stack.error().message;
  const auto& all = stack->services;
  EXPECT_EQ(stack->space, "shop");
  EXPECT_TRUE((all[0].task.data == services::Data{"/var/lib/db", 10'240}));
  const services::TaskSpec& task = all[1].task;
  EXPECT_THAT(task.uses, ElementsAre("db", "elsewhere"));
  EXPECT_EQ(task.templates.at(1).file.name, "x.cfg");
  EXPECT_EQ(task.templates.at(1).signal, "HUP");
  EXPECT_EQ(task.sidecars.at(0).command, "./ship");
  EXPECT_EQ(task.before.at(0).command, "echo 'a b'");
  EXPECT_THAT(task.before.at(0).resources, HasSubstr("mem:1024"));
  EXPECT_TRUE(task.environment.at(0).reference);
  EXPECT_EQ(task.priority, 80);
  EXPECT_EQ(all[1].terms.update.canary, 1);
  EXPECT_TRUE(all[2].terms.everywhere);
  EXPECT_EQ(all[3].terms.at_once, 20);
  EXPECT_EQ(all[3].task.command, "./render $INDEX");
}

TEST(ServicesFile, DataHaveTheRoleOfTheNamespace) {
  const std::string text = web("data: /d");
  EXPECT_EQ(task_in({.text = text + "namespace: a", .default_namespace = "c"}).role, "a");
  EXPECT_EQ(task_in({.text = text + "namespace: a", .namespace_name = "b"}).role, "b");
  EXPECT_EQ(task_in({.text = text, .default_namespace = "c"}).role, "c");
  EXPECT_EQ(task_in({.text = web("data: /d, role: r"), .namespace_name = "b"}).role, "r");
  EXPECT_EQ(task_in({.text = web(""), .namespace_name = "b"}).role, "*");
  EXPECT_FALSE(parse_stack({.text = text, .namespace_name = "../b"}));
}

TEST(ServicesFile, ShortFormsGiveTheSameTask) {
  for (const auto& [one, other] : Pairs{
           {"resources: 'mem:256MB; disk: 1.5 GiB'", "resources: 'mem:256;disk:1536'"},
           {"resources: {cpus: 0.5, mem: 256}", "resources: 'cpus:0.5;mem:256'"},
           {"ports: ['8080:80', 53/udp, '90']",
            "ports: [{host: 8080, port: 80}, {port: 53, protocol: udp}, 90]"},
           {"environment: [A=b=$c, B=]", "environment: {A: b=$c, B: ''}"},
           {"command: [a, 1, '']", "arguments: [a, '1', '']"},
           {"x-a: &a {user: a, image: y}, <<: [*a, {user: b, role: r}]", "user: a, role: r"},
       }) {
    EXPECT_TRUE(task_in({.text = web(one)}) == task_in({.text = web(other)})) << one;
  }
  EXPECT_TRUE(
      task_in({.text = web("environment: [A=b], resources: {mem: 1}"),
               .overrides = {"services.web.environment.A=c", "services.web.resources.mem=1g"}}) ==
      task_in({.text = web("environment: {A: c}, resources: 'mem:1024'")}));
}

TEST(ServicesFile, RefusalsNameTheCause) {
  const std::string one = "[{name: a, command: x}]";
  for (const auto& [text, cause] : Pairs{
           {web("") + "namespace: Shop", "s.yaml:2:12: the namespace is 'Shop'"},
           {web("data: /d"), "data needs a role"},
           {web("data: /d, role: '*'"), "cannot have data"},
           {web("data: /a/../b"), "expected an absolute path"},
           {web("data: /"), "expected an absolute path"},
           {web("data: {path: /d, size: 101TB}"), "a size from 1MB to 100TB"},
           {web("data: {path: /d, size: 0}"), "a size from 1MB to 100TB"},
           {job("data: /d"), "a job cannot have the key 'data'"},
           {web("instances: all, data: /d"), "data is given with instances: all"},
           {web("instances: all, spread: rack"), "spread is given with instances: all"},
           {web("instances: each"), "from 0 to 10000, or all"},
           {job("instances: all"), "the job has instances: all"},
           {web("at_once: 2"), "a service cannot have the key 'at_once'"},
           {job("time_zone: UTC"), "without schedule"},
           {job("templates: [{file: a, signal: HUP}]"), "'signal' only in a service's templates"},
           {web("templates: [{file: a, signal: KILL}]"), "expected one of HUP"},
           {web("templates: [a/x, b/x]"), "'x' is already used"},
           {web("containerizer: docker, sidecars: " + one), "cannot run sidecars"},
           {web("containerizer: docker, before: " + one), "cannot run the steps"},
           {web("before: " + one + ", sidecars: " + one), "two sidecars or steps have the name"},
           {web("sidecars: [{name: a}]"), "'a' has nothing to run"},
           {web("uses: [j]") + job(""), "'j' is a job"},
           {web("depends_on: [j]") + job("uses: [web]"), "wait for each other"},
           {web("environment: [A]"), "expected NAME=value"},
           {web("ports: ['127.0.0.1:80:80']"), "without an address"},
           {web("resources: {mem: [1]}"), "'mem' is a list"},
           {web("command: []"), "does not name a program"},
           {web("command: a, arguments: [b]"), "expected only one of them"},
           {web("<<: a"), "'<<' merges 'a'"},
           {"x-a: &a [*a]", "inside the value that it refers to"},
           {"jobs:\n- schedule: */5 * * * *", "expected quotes"},
           {"jobs:\n- schedule: * * * * *", "expected quotes"},
       }) {
    EXPECT_THAT(error_of(text), HasSubstr(cause)) << text;
  }
}

TEST(ServicesFile, LoadsNothingThatOnlyASimulationNeeds) {
  const std::string text = web("") + "policy: {allocator: absent.lua}\ncosts: {profile: absent}";
  EXPECT_FALSE(simulated(text));
  EXPECT_EQ(error_of(text), "");
}

TEST(ServicesFile, ASmallTextCannotTakeMuchTimeOrMemory) {
  EXPECT_THAT(error_of("- &a x\n" + repeated("- &b [*a, *a, *a]\n- &a [*b, *b, *b]\n", 12)),
              HasSubstr("expand to too much data"));
  EXPECT_THAT(error_of("- &a x\n" + repeated("- &b [*a]\n- &a [*b]\n", 20)),
              HasSubstr("nested too deeply"));
  EXPECT_THAT(error_of(web("") + std::string(1U << 20U, '#')), HasSubstr("at most 1048576"));
  EXPECT_THAT(error_of(web(""), {repeated("a.", 100) + "a=1"}), HasSubstr("path is too long"));
  EXPECT_THAT(error_of("services: [" + repeated("{},", 1000) + "]",
                       {"services.*.command=" + std::string(60'000, 'x')}),
              HasSubstr("make too many changes"));
  EXPECT_THAT(error_of(web("resources: '" + repeated("cpus:1;", 100) + "'")),
              HasSubstr("too long"));
  EXPECT_THAT(
      error_of(web("constraints: [&a a=~" + std::string(200, 'x') + repeated(", *a", 400) + "]")),
      HasSubstr("too many constraints"));
}

TEST(ServicesFile, ASimulationPromotesHasDiskAndWarnsOfOtherFiles) {
  std::vector<std::string> warnings;
  const auto made =
      simulated(web("data: {path: d, size: 3TB}, uses: [db], update: {canary: 1}") + "namespace: a",
                &warnings);
  ASSERT_TRUE(made) << made.error().message;
  EXPECT_EQ(made->frameworks.back().name, "a");
  EXPECT_EQ(made->frameworks.back().changes.back().kind, services::Change::Kind::Promote);
  EXPECT_THAT(made->cluster.front().resources, HasSubstr("disk:4194304"));
  EXPECT_THAT(warnings, ElementsAre(HasSubstr("no service 'db', so 'web' never starts")));
}

TEST(ServicesFile, ChangesNameVersionsAndVolumes) {
  const auto with = [](const std::string& keys) {
    return simulated(web("data: d, role: r") + "changes: [{at: 1m, service: web, " + keys + "}]");
  };
  const auto subject = [&](const std::string& keys) {
    return with(keys).value().frameworks.back().changes.back().subjects.front();
  };
  EXPECT_EQ(subject("kind: rollback, version: 3").version, 3);
  EXPECT_EQ(subject("kind: delete_data, index: 0").index, 0U);
  EXPECT_FALSE(with("kind: down, version: 3"));
  EXPECT_FALSE(with("kind: down, index: 3"));
  EXPECT_FALSE(with("kind: promote"));
}

}  // namespace
}  // namespace meseta::services_file_test
