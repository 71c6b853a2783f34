// The tables of docs/reference/compose.md are made from the Compose table. MESETA_REWRITE=1 writes
// them. tests/clients/docker_compose_table_test.py compares them with Docker's Compose.
#include "model/convert/compose_table.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "model/convert/conversion.hpp"
#include "model/convert/service_draft.hpp"
#include "tests/model/reader/generated_docs.hpp"

namespace meseta::convert::compose_table_test {
namespace {

using ::testing::AllOf;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;
using ::testing::StartsWith;

class NoFiles final : public FileReader {
 public:
  Result<std::string> read(const std::string& /*path*/) override { return refuse("no such file"); }
};

Conversion converted(const std::string& text, bool with_project = true) {
  NoFiles files;
  const auto made =
      convert_file({.name = "compose.yaml",
                    .text = text,
                    .files = files,
                    .folder = "/My_Shop",
                    .result_folder = "/My_Shop",
                    .content_of = [](const std::string&) { return PathContent::Nothing; },
                    .with_project = with_project});
  EXPECT_TRUE(made) << made.error().message;
  return made.value_or(Conversion());
}

Conversion with_keys(const std::string& keys, bool with_project = true) {
  return converted("services: {a: {image: x, " + keys + "}}", with_project);
}

// The cases of the same keys share a row of the page.
std::string table_of(const std::string& heading, const std::string& column,
                     std::initializer_list<ComposeMeaning> meanings) {
  std::string table = "\n### " + heading + "\n\n| key | " + column + " |\n|---|---|";
  std::string_view previous;
  for (const ComposeRow& row : compose_rows()) {
    if (row.keys.empty() || std::ranges::count(meanings, row.meaning) == 0) continue;
    std::string text(row.text);
    std::erase_if(text, [](char c) { return c == '{' || c == '}'; });
    if (row.id == ComposeCase::None && text.starts_with("left out: "))
      text.erase(0, sizeof("left out:"));
    const std::string when(row.if_false ? "`false`" : row.when);
    if (!when.empty()) text.insert(0, "*" + when + ":* ");
    if (row.keys == previous) {
      table.insert(table.size() - 2, "<br>" + text);
      continue;
    }
    previous = row.keys;
    table += "\n|";
    for (const std::string& key : split_text(' ', std::string(row.keys))) table += " `" + key + "`";
    table += " | " + text + " |";
  }
  return table + "\n";
}

TEST(ComposeTable, TheReferenceHasEachRow) {
  using Meaning = ComposeMeaning;
  std::string text = "### Defaults\n\n";
  for (const ComposeRow& row : compose_rows()) {
    if (!row.keys.empty()) continue;
    text += "- **" + std::string(row.when) +
            (row.meaning == Meaning::Same ? "**, as in Compose: " : ":** ") +
            std::string(row.text) + "\n";
  }
  text += table_of("The same meaning", "services file", {Meaning::Same, Meaning::NoEffect}) +
          table_of("Differs", "note", {Meaning::Differs}) +
          table_of("Not enforced", "warning", {Meaning::NotEnforced}) +
          table_of("Probably will not work", "warning", {Meaning::MayNotWork}) +
          table_of("Refused", "message", {Meaning::Refused});
  testing::expect_generated("docs/reference/compose.md", text);
}

TEST(ComposeTable, EachCaseHasOneRow) {
  std::map<ComposeCase, int> rows;
  for (const ComposeRow& row : compose_rows()) ++rows[row.id];
  for (int id = 1; id <= static_cast<int>(ComposeCase::HiddenVolume); ++id)
    EXPECT_EQ(rows[static_cast<ComposeCase>(id)], 1) << id;
}

TEST(ComposeNotes, APlainFileHasOneNoteForAllDefaults) {
  const Conversion made = converted("services: {a: {image: x, volumes: ['v:/v']}, b: {image: x}}");
  EXPECT_THAT(made.notes, ElementsAre(HasSubstr("docs/reference/compose.md#defaults")));
  EXPECT_THAT(made.text, AllOf(Not(HasSubstr("networks")), Not(HasSubstr("warnings"))));
}

TEST(ComposeNotes, AnUnknownKeyIsNamedAtAnyDepth) {
  EXPECT_THAT(
      with_keys("colour: red, healthcheck: {speed: 1}, x-mine: 1, x-meseta: {size: 1}").notes,
      AllOf(SizeIs(4), Contains(HasSubstr("a.colour: left out")),
            Contains(HasSubstr("healthcheck.speed: left out")),
            Contains(HasSubstr("x-meseta.size: left out"))));
}

TEST(ComposeNotes, ARestrictionThatIsLostIsAWarningOfItsService) {
  for (const char* const keys :
       {"cap_drop: [MAGIC]", "cap_drop: CHOWN", "pids_limit: many", "cpus: 0.001",
        "mem_limit: much", "cpuset: '0'", "ipc: private", "security_opt: ['seccomp:mine.json']",
        "tmpfs: '/t:noexec'", "ulimits: {magic: 1}", "devices: ['/dev/a:/dev/a:w']",
        "read_only: perhaps"}) {
    const Conversion made = with_keys(keys);
    EXPECT_THAT(made.notes.front(), StartsWith("warning: compose.yaml:1: services.a.")) << keys;
    EXPECT_THAT(made.text, HasSubstr("warnings:")) << keys;
    EXPECT_THAT(made.problems, IsEmpty()) << keys;
  }
}

TEST(ComposeNotes, AWarningAboutANetworkGoesToItsMembers) {
  const std::string text = converted(
                               "services: {a: {image: x}, b: {image: x, networks: [lan]}}\n"
                               "networks: {lan: {driver: macvlan}, unused: {driver: ipvlan}}")
                               .text;
  EXPECT_GT(text.find("warnings:"), text.find("name: b"));
  EXPECT_THAT(text, AllOf(HasSubstr("networks.lan.driver probably will not work"),
                          Not(HasSubstr("unused"))));
}

TEST(ComposeNotes, ManyWarningsFitIntoTheKey) {
  std::string names = "MAGIC";
  for (int i = 0; i < 20; ++i) names += ", MAGIC";
  EXPECT_THAT(with_keys("cap_drop: [" + names + "]").text, HasSubstr("lists more warnings"));
}

TEST(ComposeNotes, AProxyThatReadsLabelsIsReferredToTheGuide) {
  for (const char* const keys : {"labels: [traefik.enable=true]", "labels: {caddy_0: a.test}",
                                 "volumes: ['/run/docker.sock:/run/docker.sock:ro']"})
    EXPECT_THAT(with_keys(keys).text, HasSubstr("docs/services/front_proxy.md")) << keys;
  EXPECT_THAT(with_keys("labels: [traefik.enable=false, a=b]").text, Not(HasSubstr("warnings")));
}

TEST(ComposeNotes, AnOlderMasterGetsNoNewerKeyAndTheUserIsTold) {
  for (const char* const keys :
       {"cap_drop: [ALL]", "security_opt: [no-new-privileges]", "pids_limit: 9", "cpu_quota: 900",
        "hostname: a", "extra_hosts: ['b=192.0.2.1']", "dns: 192.0.2.1", "dns_search: b",
        "dns_opt: [edns0]", "sysctls: [net.core.somaxconn=1]", "init: true", "stop_signal: INT",
        "gpus: all", "restart: on-failure", "healthcheck: {retries: 2}", "pid: host"}) {
    const Conversion made = with_keys(keys, /*with_project=*/false);
    const std::string key = split_text(':', keys).front();
    EXPECT_EQ(made.text, with_keys("", /*with_project=*/false).text) << keys;
    EXPECT_THAT(made.notes, Contains(HasSubstr("services.a." + key))) << keys;
  }
  const Conversion made = converted(
      "services: {a: {image: x, networks: [n], depends_on: [b], devices: ['/dev/a:/dev/a:r'],\n"
      "healthcheck: {test: [CMD, a b]}}, b: {image: x}}\nnetworks: {n: {internal: true}}",
      /*with_project=*/false);
  for (const char* const word :
       {"networks", "only_started", ":ro", "arguments", "restart", "warnings"})
    EXPECT_THAT(made.text, Not(HasSubstr(word)));
  EXPECT_THAT(made.notes, AllOf(Contains(HasSubstr("networks.n: is not enforced")),
                                Contains(HasSubstr("devices[0]: is not enforced"))));
}

TEST(ComposeCommand, ALongOneIsKeptOrIsAnObstacle) {
  const auto with_word = [](std::size_t bytes, bool with_project) {
    return with_keys("command: [sh, -c, " + std::string(bytes, 'x') + "]", with_project);
  };
  EXPECT_THAT(with_word(131'071, true).text, HasSubstr(std::string(131'071, 'x')));
  EXPECT_THAT(with_word(131'072, true).problems, SizeIs(1));
  EXPECT_THAT(with_word(32'768, false).problems, IsEmpty());
  EXPECT_THAT(with_word(32'769, false).problems, SizeIs(1));
}

TEST(ComposeNetworks, TheyHaveTheNamesOfDockerAndTheirAgreements) {
  EXPECT_THAT(converted("services: {a: {image: x, networks: [back, edge]}}\n"
                        "networks: {back: , edge: {name: front, x-meseta: {shared_with: [blog]}}}")
                  .text,
              AllOf(HasSubstr("my_shop_back"), HasSubstr("name: front"), HasSubstr("- blog")));
}

TEST(ComposeNetworks, ANameOfDockerThatTheProjectUsesLeadsToItsServiceOrHasAWarning) {
  const auto text_with = [](const std::string& keys) {
    return converted("services: {a: {image: x, " + keys +
                     "}, my-db: {image: x}, many: {image: x, scale: 2}}")
        .text;
  };
  for (const std::string name : {"my_shop-my-db-1", "my-db.my_shop_default"}) {
    for (const std::string& keys :
         {"environment: {URL: 'sql://" + name + ":5'}", "command: 'ping " + name + "'",
          "entrypoint: [ping, " + name + "]", "healthcheck: {test: [CMD, ping, " + name + "]}"}) {
      const std::string text = text_with(keys);
      EXPECT_THAT(text.substr(text.find("name: my-db")), HasSubstr("- " + name + "\n")) << keys;
    }
  }
  EXPECT_THAT(text_with("command: my_shop-my-db-2 other-my-db-1 my-db.org my_shop-1 my_shop-"),
              Not(HasSubstr("aliases")));
  EXPECT_THAT(text_with("environment: [H=my_shop-many-2]"),
              AllOf(HasSubstr("leads nowhere"), Not(HasSubstr("aliases"))));
}

TEST(ComposeNetworks, ADeclaredNameWinsOverOneOfDocker) {
  const std::string text = converted(
                               "services: {a: {image: x, command: my_shop-db-1}, db: {image: x}, "
                               "z: {image: x, container_name: my_shop-db-1}}")
                               .text;
  EXPECT_GT(text.find("aliases"), text.find("name: z"));
}

TEST(ComposeNotes, ARefusedRangeOfPortsDoesNotTakeTheNextPortAlong) {
  EXPECT_THAT(with_keys("ports: ['5000-5019:5000-5019/sctp', '80:81']").text, HasSubstr("80:81"));
}

TEST(ComposeNetworks, ALinkThatWouldLeadToAnotherServiceIsAWarningOfItsUser) {
  const std::string text =
      converted(
          "services: {one: {image: x}, two: {image: x}, a: {image: x, links: ['one:db']}, "
          "b: {image: x, links: ['two:db']}}")
          .text;
  EXPECT_THAT(text.substr(0, text.find("name: b")), Not(HasSubstr("warnings:")));
  EXPECT_THAT(text, HasSubstr("name of another service"));
}

TEST(ComposeNetworks, TheMachinesNetworkStaysAndASysctlThatItForbidsIsLeftOut) {
  EXPECT_THAT(with_keys("network_mode: host, sysctls: {net.core.somaxconn: 9}").text,
              AllOf(HasSubstr("network: host"), Not(HasSubstr("sysctls:"))));
}

}  // namespace
}  // namespace meseta::convert::compose_table_test
