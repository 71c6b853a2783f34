// The help of the real program.
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <vector>

#include "tests/cli/program.hpp"

namespace meseta::cli {
namespace {

// The subcommands that `meseta help` lists.
std::vector<std::string> subcommands() {
  std::vector<std::string> names;
  std::istringstream text(meseta("help").out);
  for (std::string line; std::getline(text, line);) {
    if (line.starts_with("  ") && line[2] != ' ')
      names.push_back(line.substr(2, line.find(' ', 2) - 2));
  }
  return names;
}

TEST(Help, DescribesEachSubcommandInLinesThatFit) {
  const std::vector<std::string> names = subcommands();
  ASSERT_GE(names.size(), 16U);
  for (const std::string& name : names) {
    const Ran ran = meseta("help " + name + " --all");
    EXPECT_EQ(ran.status, 0) << name << ran.err;
    EXPECT_TRUE(ran.out.starts_with("Usage: meseta " + name + " ")) << ran.out;
    std::istringstream text(ran.out);
    for (std::string line; std::getline(text, line);) EXPECT_LE(line.size(), 80U) << line;
  }
}

TEST(Help, SuggestsTheMostSimilarSubcommand) {
  const std::string expected = "meseta: unknown subcommand 'exectue'; did you mean 'execute'?\n";
  EXPECT_EQ(meseta("help exectue").err, expected);
  EXPECT_EQ(meseta("exectue").err, expected);
  EXPECT_EQ(meseta("quota sett").err,
            "meseta: unknown subcommand 'quota sett'; did you mean 'quota set'?\n");
}

TEST(Help, SuggestsNoSubcommandThatOnlySharesItsGroupOrLooksLikeAFlag) {
  EXPECT_EQ(meseta("account zzz").err,
            "meseta: unknown subcommand 'account zzz'; see `meseta help account`\n");
  EXPECT_EQ(meseta("--master=127.0.0.1:1 ps").err,
            "meseta: the subcommand must come before the flag --master; see `meseta help`\n");
}

}  // namespace
}  // namespace meseta::cli
