#include "cli/flags/flags.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace meseta::cli::flags_test {
namespace {

CommandLine line() {
  return {.command = "run",
          .argument = "SCENARIO",
          .summary = "Run it.",
          .flags = {{.name = "dry-run", .letter = "d"},
                    {.name = "seed", .value = "N", .letter = "s"},
                    {.name = "strict", .value = std::string(kBool)},
                    {.name = "set", .value = "PATH=VALUE", .repeatable = true}}};
}

Result<Flags> parse(const std::vector<std::string>& arguments) {
  return parse_flags(line(), arguments);
}

std::string error(const std::vector<std::string>& arguments) {
  const auto parsed = parse(arguments);
  return parsed ? "" : parsed.error().message;
}

TEST(Flags, AreReadInEitherForm) {
  const auto flags = parse({"--seed=7", "x.yaml", "--set", "a.b=c=d", "--set=e=f", "--dry_run"});

  ASSERT_TRUE(flags) << flags.error().message;
  EXPECT_EQ(flags->argument(), "x.yaml");
  EXPECT_EQ(flags->get("seed"), "7");
  EXPECT_THAT(flags->all("set"), ::testing::ElementsAre("a.b=c=d", "e=f"));
  EXPECT_TRUE(flags->has("dry-run"));
}

TEST(Flags, BooleansHaveTheFormsOfMesos) {
  for (const std::string said : {"--strict", "--strict=true"}) {
    EXPECT_EQ(parse({said, "x.yaml"})->get("strict"), "true") << said;
  }
  EXPECT_EQ(parse({"--strict", "false", "x.yaml"})->get("strict"), "false");
  EXPECT_EQ(parse({"--no-strict", "x.yaml"})->get("strict"), "false");
  EXPECT_EQ(parse({"x.yaml", "--strict"})->argument(), "x.yaml");
  EXPECT_TRUE(parse({"--dry_run=true", "x.yaml"})->has("dry-run"));
  EXPECT_FALSE(parse({"--no_dry_run", "x.yaml"})->has("dry-run"));
  EXPECT_THAT(error({"x.yaml", "--no-seed"}), ::testing::HasSubstr("unknown flag --no-seed"));
  EXPECT_THAT(error({"x.yaml", "--no-strict=true"}), ::testing::HasSubstr("unknown flag"));
  EXPECT_THAT(error({"x.yaml", "--dry-run", "--no-dry-run"}),
              ::testing::HasSubstr("more than once"));
}

TEST(Flags, ThatAreNotGivenAreAbsent) {
  const auto flags = parse({"x.yaml"});
  EXPECT_EQ(flags->get("seed"), std::nullopt);
  EXPECT_FALSE(flags->has("dry-run"));
  EXPECT_TRUE(flags->all("set").empty());
}

TEST(Flags, UnderscoresInValuesAreKept) {
  EXPECT_EQ(parse({"x_y.yaml", "--seed=a_b"})->get("seed"), "a_b");
  EXPECT_EQ(parse({"x_y.yaml"})->argument(), "x_y.yaml");
}

TEST(Flags, AfterTwoDashesEverythingIsAnArgument) {
  EXPECT_EQ(parse({"--", "--seed_"})->argument(), "--seed_");
}

TEST(Flags, ErrorsNameTheFlag) {
  EXPECT_EQ(error({"x", "--sede", "1"}), "unknown flag --sede; did you mean --seed?");
  EXPECT_EQ(error({"x", "y"}), "unexpected argument 'y'; expected one SCENARIO");
  EXPECT_EQ(error({}), "missing SCENARIO; expected `meseta run SCENARIO`");
  EXPECT_EQ(error({"x", "--seed", "1", "--seed", "2"}), "--seed is given more than once");
  EXPECT_EQ(error({"x", "--seed"}), "--seed: missing value; expected --seed N");
  EXPECT_EQ(error({"x", "--seed", "--seed", "1"}), "--seed: missing value; expected --seed N");
  EXPECT_EQ(error({"x", "--dry-run=yes"}), "--dry-run takes no value");
  EXPECT_THAT(error({"x", "--dry"}), ::testing::HasSubstr("--dry"));  // Nothing is guessed.
}

// Returns each way to write a flag of line() as one argument.
std::vector<std::string> all_spellings() {
  std::vector<std::string> spellings{"--help",      "-h",  "-dh", "--dry_run", "--no-dry-run",
                                     "--no_strict", "-ds", "-s1", "-ds1"};
  const CommandLine known = line();
  for (const Flag& flag : known.flags) {
    spellings.insert(spellings.end(), {"--" + flag.name, "--" + flag.name + "=true"});
    if (!flag.letter.empty()) spellings.push_back("-" + flag.letter);
  }
  return spellings;
}

TEST(Flags, NoFlagIsTakenAsTheValueOfAnother) {
  for (const std::string& next : all_spellings()) {
    for (const char* const seed : {"--seed", "-s", "-ds"}) {
      EXPECT_EQ(error({"x", seed, next}), "--seed: missing value; expected --seed N") << next;
      EXPECT_EQ(error({seed, next, "x"}), "--seed: missing value; expected --seed N") << next;
    }
    EXPECT_EQ(parse({"x", "--seed=" + next}).value().get("seed"), next);
  }
  EXPECT_EQ(error({"--seed", "--", "x"}), "--seed: missing value; expected --seed N");
}

TEST(Flags, AValueMayBeginWithADashIfItIsNoFlag) {
  for (const char* const value : {"-1", "-", "--other", "-dx"}) {
    EXPECT_EQ(parse({"x", "--seed", value}).value().get("seed"), value);
  }
}

TEST(Flags, TheFlagsOfACommandAfterTwoDashesAreNotChecked) {
  CommandLine with_command = line();
  with_command.may_take_command = true;
  const std::vector<std::string> arguments{"x", "--", "tool", "--seed", "--dry-run"};

  EXPECT_THAT(parse_flags(with_command, arguments).value().command(),
              ::testing::ElementsAre("tool", "--seed", "--dry-run"));
}

TEST(Flags, HelpNeedsNoArgument) { EXPECT_TRUE(parse({"--help"})->has("help")); }

TEST(Flags, ANumberIsTheWholeText) {
  EXPECT_EQ(parse_number("--seed", "18446744073709551615"), UINT64_MAX);
  for (const char* text : {"", "-1", "+1", "1x", " 1", "18446744073709551616", "0x10"}) {
    EXPECT_FALSE(parse_number("--seed", text)) << text;
  }
  EXPECT_EQ(parse_number("--jobs", "8", 1, 8), 8U);
  EXPECT_EQ(parse_number("--jobs", "9", 1, 8).error().message,
            "--jobs: '9': expected a whole number from 1 to 8");
  EXPECT_FALSE(parse_number("--jobs", "0", 1, 8));
}

TEST(Flags, AnErrorQuotesOnlyTheBeginningOfALongValue) {
  const std::string error = quoted_value("--resources", std::string(100'000, 'x'));
  EXPECT_LT(error.size(), 300U);
  EXPECT_THAT(error, ::testing::EndsWith("xxx...'"));
}

}  // namespace
}  // namespace meseta::cli::flags_test
