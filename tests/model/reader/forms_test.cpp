#include "model/scenario/forms.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta {
namespace {

TEST(Forms, NamesAndDomains) {
  EXPECT_TRUE(is_name("rack-1.a_B"));
  EXPECT_TRUE(is_name(std::string(63, 'x')));
  for (const char* const text : {"", "-a", ".a", "a b", "a/b", "a:b", "\xc3\xa4"}) {
    EXPECT_FALSE(is_name(text)) << text;
  }
  EXPECT_FALSE(is_name(std::string(64, 'x')));

  EXPECT_TRUE(is_domain("eu/a/rack-1"));
  EXPECT_TRUE(is_domain("1/2/3/4/5/6/7/8"));
  for (const char* const text : {"", "/", "eu/", "/eu", "eu//a", "1/2/3/4/5/6/7/8/9"}) {
    EXPECT_FALSE(is_domain(text)) << text;
  }
}

}  // namespace
}  // namespace meseta
