// These tests walk all subcommands of the real program, so a new one cannot escape them.
#include "cli/flags/command_effects.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <sstream>

#include "services/printed_commands.hpp"
#include "tests/cli/program.hpp"

namespace meseta::cli::command_effects_test {
namespace {

// Returns the whole help of each subcommand, by its name.
std::map<std::string, std::string> helps_of_program() {
  const Scratch scratch;
  EXPECT_EQ(meseta("manual --markdown " + scratch.path("")).status, 0);
  const std::string heading = "## meseta ";
  std::map<std::string, std::string> helps;
  std::istringstream page(scratch.read("commands.md"));
  for (std::string line; std::getline(page, line);) {
    if (!line.starts_with(heading)) continue;
    const std::string name = line.substr(heading.size());
    helps[name] = meseta("help " + name + " --all").out;
  }
  return helps;
}

TEST(CommandEffects, EachCommandHasOneEffectAndTheFlagsAndAdviceThatFollowFromIt) {
  const std::map<std::string, std::string> helps = helps_of_program();
  std::multiset<std::string> listed;
  for (const Effect effect : {Effect::Harmless, Effect::Disrupts, Effect::Ends, Effect::Destroys}) {
    for (const std::string_view name : commands_with(effect)) listed.emplace(name);
  }
  // With these commands the user chooses a namespace, and the advice must not do that.
  const std::set<std::string> without_advice{"handover", "login", "up"};
  for (const auto& [name, help] : helps) {
    EXPECT_EQ(listed.erase(name), 1U) << "add `" << name << "` once to command_effects.cpp";
    const bool is_guarded = effect_of(name).value_or(Effect::Harmless) >= Effect::Ends;
    EXPECT_EQ(help.find("\n  -y, --yes") != std::string::npos, is_guarded) << name;
    if (without_advice.contains(name)) continue;
    const std::string advice = "`meseta " + name + " db`";
    EXPECT_EQ(services::with_namespace_in_commands(advice, "shop") != advice,
              help.find("\n  -n, --namespace") != std::string::npos)
        << name;
  }
  EXPECT_EQ(listed, std::multiset<std::string>());
}

}  // namespace
}  // namespace meseta::cli::command_effects_test
