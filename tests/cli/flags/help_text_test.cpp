#include "cli/flags/help_text.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace meseta::cli {
namespace {

TEST(HelpText, HasUsageDescriptionAndFlags) {
  const CommandLine line{
      .command = "run",
      .argument = "FILE",
      .summary = "Run a scenario.",
      .about = "More about it.",
      .flags = {
          {.name = "seed", .value = "N", .help = "Seed.", .range = "1 to 9", .standard = "3"},
          {.name = "set", .value = "PATH=VALUE", .help = "Replace a value.", .repeatable = true}}};
  EXPECT_EQ(help_text(line), R"(Usage: meseta run FILE [FLAGS]

Run a scenario.

More about it.

Flags:
  --seed N          Seed. Range: 1 to 9. Default: 3.
  --set PATH=VALUE  Replace a value. Can be repeated.
  -h, --help        Print this help.
)");
}

TEST(HelpText, LongNamesHaveTheirTextBelow) {
  const std::string name(40, 'x');
  const std::string text = help_text({.command = "run", .flags = {{.name = name, .help = "Do."}}});
  EXPECT_THAT(text,
              ::testing::HasSubstr("\n  --" + name + "\n      Do.\n  -h, --help\n      Print"));
}

TEST(HelpText, FlagsAreBelowTheirHeadings) {
  const std::string text = help_text({.command = "run",
                                      .flags = {{.name = "a", .help = "1.", .group = "General"},
                                                {.name = "b", .help = "2.", .group = "TLS"},
                                                {.name = "c", .help = "3.", .group = "General"}}});
  EXPECT_THAT(text, ::testing::HasSubstr("General:\n  --a         1.\n  --c         3.\n"));
  EXPECT_THAT(text, ::testing::HasSubstr("\nTLS:\n  --b         2.\n"));
}

TEST(HelpText, ExplainsTheKindsOfValuesThatOccur) {
  const std::string text =
      help_text({.command = "run",
                 .flags = {{.name = "for", .value = std::string(kDuration), .help = "1."}}});
  EXPECT_THAT(text, ::testing::HasSubstr("\nValues:\n  DURATION  A number with a unit"));
  EXPECT_THAT(text, ::testing::Not(::testing::HasSubstr("BYTES")));
}

TEST(Wrapped, LinesFitUnlessAWordIsLonger) {
  EXPECT_EQ(wrapped("aa bb cc dddddddd e", {.column = 2, .width = 7}),
            "  aa bb\n  cc\n  dddddddd\n  e\n");
  EXPECT_EQ(wrapped("a\n\nb", {}), "a\n\nb\n");
}

}  // namespace
}  // namespace meseta::cli
