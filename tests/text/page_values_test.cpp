#include "text/page_values.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

class PageValues : public ::testing::Test {
 protected:
  simdjson::dom::parser parser_;
  Json page_ =
      parser_.parse(std::string(R"({"a": {"b": [1.5, "é"]}, "n": 7, "none": null})")).value();
};

TEST_F(PageValues, AKeyIsANameOrAPathOrEmpty) {
  EXPECT_EQ(integer_in(page_, "n"), 7);
  EXPECT_EQ(text_in(page_, "/a/b/1"), "é");
  EXPECT_EQ(number_in(json_at(page_, "/a/b/0").value(), ""), 1.5);
}

TEST_F(PageValues, NullIsLikeAMissingField) {
  EXPECT_FALSE(json_at(page_, "none").has_value());
  EXPECT_FALSE(json_at(page_, "/a/b/2").has_value());
  EXPECT_FALSE(json_at(page_, "/n/x").has_value());
}

TEST_F(PageValues, AFieldOfAnotherTypeIsEmpty) {
  EXPECT_EQ(text_in(page_, "n"), "");
  EXPECT_TRUE(list_in(page_, "a").empty());
  EXPECT_FALSE(has_list(page_, "a"));
  EXPECT_TRUE(has_list(page_, "/a/b"));
}

TEST_F(PageValues, OnlyATextLosesItsQuotes) {
  EXPECT_EQ(value_text(object_in(page_, "/a/b/1")), "é");
  EXPECT_EQ(value_text(object_in(page_, "/a/b")), R"([1.5,"é"])");
}

}  // namespace
}  // namespace meseta
