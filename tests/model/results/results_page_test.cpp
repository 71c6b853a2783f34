// docs/reference/results.md defines each figure that a goal can use.
#include <gtest/gtest.h>

#include <string>

#include "model/results/goals.hpp"
#include "tests/model/traces/sample_file.hpp"

namespace meseta {
namespace {

// `waiting.p99` is defined as `waiting.p99` or as `waiting.*`, alone or in a list such as
// `offers.made`, `.accepted`.
bool defines(const std::string& page, const std::string& path) {
  const std::size_t dot = path.find('.');
  const auto has = [&page](const std::string& text) {
    return page.find(text) != std::string::npos;
  };
  if (has("`" + path + "`")) return true;
  if (dot == std::string::npos) return false;
  const std::string group = path.substr(0, dot);
  return has("`" + group + ".*`") || (has("`" + group + ".") && has("`" + path.substr(dot) + "`"));
}

TEST(ResultsPage, DefinesEachFigure) {
  const std::string page = testing::text_of_file("docs/reference/results.md");
  for (const std::string& path : goal_paths()) EXPECT_TRUE(defines(page, path)) << path;
  for (const std::string& path : framework_goal_paths()) EXPECT_TRUE(defines(page, path)) << path;
}

}  // namespace
}  // namespace meseta
