#include "services/printed_commands.hpp"

#include <gtest/gtest.h>

namespace meseta::services::printed_commands_test {
namespace {

std::string in_shop(const std::string& text) { return with_namespace_in_commands(text, "shop"); }

TEST(PrintedCommands, EachCommandOfANamespaceGetsItsNameOnce) {
  const std::string completed = in_shop("see `meseta ps`, then `meseta data move db --to a-1.b`.");
  EXPECT_EQ(completed, "see `meseta ps -n shop`, then `meseta data move db --to a-1.b -n shop`.");
  EXPECT_EQ(in_shop(completed), completed);
  EXPECT_EQ(with_namespace_in_commands("`meseta ps`", ""), "`meseta ps`");
}

TEST(PrintedCommands, OtherTextStaysAsItIs) {
  for (const char* const text :
       {"`meseta agents`", "`meseta up`", "`meseta psql`", "`meseta down web --namespace blog`",
        "`meseta ps --master=m:5050`", "`meseta exec web -- ls`", "meseta ps", "`meseta ps",
        "`meseta ps | wc`", "`meseta ps\n`", R"({"a": "`meseta ps", "b": "`"})", "`meseta `"}) {
    EXPECT_EQ(in_shop(text), text);
  }
}

TEST(PrintedCommands, WhatAnInstanceHasWrittenStaysAlsoWhereTheSchedulerQuotesIt) {
  const std::string written = "check failed: try `meseta logs db`";
  ServiceStatus status{.detail = written + "; waits for `meseta promote db`",
                       .transfer_failure = "see `meseta data list`"};
  status.journal.ends.push_back({.cause = written});
  status.journal.events.push_back({.text = "stays until `meseta down db`"});
  ASSERT_TRUE(has_printed_commands(status));
  status = with_namespace_in_commands(status, "shop");
  EXPECT_EQ(status.detail, written + "; waits for `meseta promote db -n shop`");
  EXPECT_EQ(status.transfer_failure, "see `meseta data list -n shop`");
  EXPECT_EQ(status.journal.ends[0].cause, written);
  EXPECT_EQ(status.journal.events[0].text, "stays until `meseta down db -n shop`");
}

}  // namespace
}  // namespace meseta::services::printed_commands_test
