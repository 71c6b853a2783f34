#include "cli/flags/mesos_flags.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <regex>
#include <vector>

#include "tests/model/reader/generated_docs.hpp"

namespace meseta::cli {
namespace {

std::string mesos_flag_text(const MesosFlag& flag) {
  std::string text = "`--" + std::string(flag.name) + "`";
  if (!flag.target.empty()) text += " (as `--" + flag.meseta_name() + "`)";
  if (!flag.usual.empty() && flag.fate != MesosFlag::Fate::Applied)
    text += " (unless `" + std::string(flag.usual) + "`)";
  return text;
}

// Flags with the same remark share an item.
std::string mesos_flag_list(std::span<const MesosFlag> table, MesosFlag::Fate fate) {
  std::vector<std::string_view> remarks;
  std::map<std::string_view, std::string> names;
  for (const MesosFlag& flag : table) {
    if (flag.fate != fate) continue;
    std::string& item = names[flag.words];
    if (item.empty()) remarks.push_back(flag.words);
    item.append(item.empty() ? "- " : ",\n  ").append(mesos_flag_text(flag));
  }
  const std::regex flag_name("--[a-z0-9-]+");
  std::string list;
  for (const std::string_view remark : remarks) {
    list.append(names[remark]).append(remark.empty() ? "" : ": ");
    list.append(std::regex_replace(std::string(remark), flag_name, "`$&`")).append("\n");
  }
  return list;
}

TEST(MesosFlags, TheirPageIsUpToDate) {
  std::string page;
  for (const auto& [title, fate] : {std::pair{"Refused", MesosFlag::Fate::Refused},
                                    {"Ignored", MesosFlag::Fate::Ignored},
                                    {"Applied", MesosFlag::Fate::Applied}}) {
    for (const auto& [program, table] : {std::pair{"both", common_mesos_flags()},
                                         {"mesos-master", own_mesos_flags(MesosDaemon::Master)},
                                         {"mesos-agent", own_mesos_flags(MesosDaemon::Agent)}}) {
      page.append(page.empty() ? "## " : "\n## ").append(title).append(" by ").append(program);
      page.append("\n\n").append(mesos_flag_list(table, fate));
    }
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
