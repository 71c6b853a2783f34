#include "cli/flags/mesos_flags.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <regex>

#include "tests/model/reader/generated_docs.hpp"

namespace meseta::cli {
namespace {

std::string mesos_flag_row(const MesosFlag& flag) {
  using Fate = MesosFlag::Fate;
  std::string fate = flag.fate == Fate::Applied   ? "applied"
                     : flag.fate == Fate::Ignored ? "warning"
                                                  : "refused";
  if (!flag.target.empty()) fate += " as `--" + flag.meseta_name() + "`";
  if (!flag.usual.empty() && flag.fate != Fate::Applied)
    fate += ", unless `" + std::string(flag.usual) + "`";
  const std::string words =
      std::regex_replace(std::string(flag.words), std::regex("--[a-z0-9-]+"), "`$&`");
  return "| `--" + std::string(flag.name) + "` | " + fate + " | " + words + " |\n";
}

TEST(MesosFlags, TheirPageIsUpToDate) {
  std::string page;
  for (const auto& [title, table] : {std::pair{"Both", common_mesos_flags()},
                                     {"mesos-master", own_mesos_flags(MesosDaemon::Master)},
                                     {"mesos-agent", own_mesos_flags(MesosDaemon::Agent)}}) {
    page.append(page.empty() ? "## " : "\n## ")
        .append(title)
        .append("\n\n| flag | in Meseta | |\n|---|---|---|\n");
    for (const MesosFlag& flag : table) page += mesos_flag_row(flag);
  }
  meseta::testing::expect_generated("docs/reference/mesos_flags.md", page);
}

TEST(MesosFlags, EachIsListedOnceAndHasAReasonUnlessItIsApplied) {
  for (const MesosDaemon daemon : {MesosDaemon::Master, MesosDaemon::Agent}) {
    for (const auto table : {common_mesos_flags(), own_mesos_flags(daemon)}) {
      EXPECT_TRUE(std::is_sorted(table.begin(), table.end(),
                                 [](const auto& a, const auto& b) { return a.name < b.name; }));
      for (const MesosFlag& flag : table) {
        EXPECT_EQ(find_mesos_flag(daemon, std::string(flag.name)), &flag) << flag.name;
        EXPECT_TRUE(flag.fate == MesosFlag::Fate::Applied || !flag.words.empty()) << flag.name;
      }
    }
  }
}

}  // namespace
}  // namespace meseta::cli
