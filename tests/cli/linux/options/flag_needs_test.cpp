#include "cli/linux/options/flag_needs.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "cli/linux/options/option_flags.hpp"

namespace meseta::cli::flag_needs_test {
namespace {

CommandLine agent_line() { return with_options({.command = "agent"}, agent_options(), {}); }

// Returns what the flag needs in this set-up, or nothing if it has an effect.
std::string needs_of(const std::string& argument, const std::string& containerizers,
                     const std::string& isolation) {
  const std::vector<std::string> arguments{argument};
  const auto idle =
      ineffective_flags(parse_flags(agent_line(), arguments).value(), containerizers, isolation);
  return idle.empty() ? "" : idle.front().needs;
}

TEST(FlagNeeds, EachFlagOfTheTableIsIdleExactlyWithoutWhatItNeeds) {
  for (const FlagNeed& need : flag_needs()) {
    ASSERT_NE(agent_line().find(need.flag), nullptr) << need.flag;
    const bool is_switch = agent_line().find(need.flag)->value == kBool;
    const std::string argument = "--" + need.flag + (is_switch ? "" : "=1");
    EXPECT_NE(needs_of(argument, "mesos", ""), "") << need.flag;
    EXPECT_NE(needs_of(argument, "process", need.isolator), "") << need.flag;
    EXPECT_EQ(needs_of(argument, "docker", "").empty(), need.works_in_docker) << need.flag;
    EXPECT_EQ(needs_of(argument, "docker,mesos", "linux/nnp," + need.isolator), "") << need.flag;
  }
}

TEST(FlagNeeds, AFlagThatIsTurnedOffNeedsNothing) {
  for (const char* const argument :
       {"--no-cgroups-enable-cfs", "--cgroups-enable-cfs=false", "--egress-rate-per-cpu=0B"})
    EXPECT_EQ(needs_of(argument, "mesos", ""), "") << argument;
}

}  // namespace
}  // namespace meseta::cli::flag_needs_test
