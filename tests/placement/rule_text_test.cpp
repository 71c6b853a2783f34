#include "placement/rule_text.hpp"

#include <gtest/gtest.h>

#include "placement/matcher.hpp"

namespace meseta::placement {
namespace {

Result<Condition> condition(std::string_view text) {
  class NoMatchers final : public TextMatchers {
    Result<std::unique_ptr<TextMatcher>> compile(std::string_view) override { return refuse("no"); }
  } matchers;
  return parse_condition(text, matchers);
}

TEST(RuleText, WritesWhatItHasRead) {
  for (const char* const text :
       {"a", "!a", "a == ''", "a in (x, '')", "a notin (x)", "a > -1", "a < 2"}) {
    EXPECT_EQ(to_string(condition(text).value()), text);
  }
  for (const char* const text : {"*", "*:NoExecute", "a", "a=", "a=b:NoSchedule"}) {
    EXPECT_EQ(to_string(parse_toleration(text).value()), text);
  }
  EXPECT_EQ(to_string(parse_taint("a").value()), "a:NoSchedule");
  EXPECT_EQ(to_string(parse_host_port("::1:53/UDP").value()), "::1:53/udp");
}

TEST(RuleText, RefusesOtherForms) {
  for (const char* const text : {"a in x", "a in ()", "a in (x,)", "a >= 1", "a > 1.5", "a in"}) {
    EXPECT_FALSE(condition(text)) << text;
  }
  for (const char* const text : {"", "*", "=b", "a == b", "a==b", "a:b", ":NoSchedule"}) {
    EXPECT_FALSE(parse_taint(text)) << text;
  }
  for (const char* const text : {"", "0", "65536", "80/http", "8080:80"}) {
    EXPECT_FALSE(parse_host_port(text)) << text;
  }
}

TEST(Matcher, ComparesNumbersAsNumbersAndListsByWholeValues) {
  const std::string ten = "10";
  Matcher matcher(nullptr);
  for (const char* const text : {"a > 9", "a < 11", "a in (1, 10)", "a notin (1, 0)"}) {
    EXPECT_TRUE(matcher.holds_for(*condition(text), &ten)) << text;
  }
  for (const char* const text : {"a > 10", "a < 10", "a in (100)", "a notin (10)"}) {
    EXPECT_FALSE(matcher.holds_for(*condition(text), &ten)) << text;
  }
  const std::string word = "ten";
  EXPECT_FALSE(matcher.holds_for(*condition("a < 11"), &word));
}

}  // namespace
}  // namespace meseta::placement
