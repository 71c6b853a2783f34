#include "text/base64.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace meseta {
namespace {

TEST(Base64, TheExamplesOfTheStandardGoBothWays) {
  for (const auto& [bytes, text] : {std::pair("", ""),
                                    {"f", "Zg=="},
                                    {"fo", "Zm8="},
                                    {"foo", "Zm9v"},
                                    {"foob", "Zm9vYg=="},
                                    {"fooba", "Zm9vYmE="},
                                    {"foobar", "Zm9vYmFy"},
                                    {"\xfb\xff\xfe", "+//+"}}) {
    EXPECT_EQ(to_base64(bytes), text);
    EXPECT_EQ(from_base64(text), bytes);
  }
}

TEST(Base64, EveryByteComesBack) {
  std::string bytes;
  for (int i = 0; i < 3 * 256; ++i) {
    bytes += static_cast<char>(i / 3);
    EXPECT_EQ(from_base64(to_base64(bytes)), bytes);
    EXPECT_EQ(from_base64("\n" + to_base64(bytes)), bytes);
  }
}

TEST(Base64, WhiteSpaceIsSkippedAndPaddingIsOptional) {
  for (const char* const text : {"Zm9vYg", "Zm9v\r\nYg==\n", " Z m\t9vYg= ="}) {
    EXPECT_EQ(from_base64(text), "foob") << text;
  }
}

TEST(Base64, OtherTextIsRefused) {
  for (const char* const text :
       {"Z", "Zm9vY", "Zg=", "Zg===", "Zm8==", "Zm9v=", "====", "Zg==Zg==", "Zm-_", "Zm9\xff"}) {
    EXPECT_EQ(from_base64(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace meseta
