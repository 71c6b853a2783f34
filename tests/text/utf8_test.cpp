#include "engine/base/utf8.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

TEST(Utf8, ACharacterHasOneToFourBytes) {
  EXPECT_EQ(first_character_size("aé"), 1);
  EXPECT_EQ(first_character_size("éa"), 2);
  EXPECT_EQ(first_character_size("€a"), 3);
  EXPECT_EQ(first_character_size("\xf4\x8f\xbf\xbf"), 4);  // The last one.
}

TEST(Utf8, InvalidBytesAreNoCharacter) {
  // Nothing, a trailing byte, cut short, not the shortest form, a surrogate, and above U+10FFFF.
  for (const char* const bytes : {"", "\x80", "\xe2\x82", "\xe2\x82z", "\xc0\xaf", "\xe0\x9f\xbf",
                                  "\xed\xa0\x80", "\xf4\x90\x80\x80", "\xff"}) {
    EXPECT_EQ(first_character_size(bytes), 0) << ::testing::PrintToString(bytes);
  }
}

TEST(Utf8, CharactersAreCountedByTheirFirstBytes) {
  EXPECT_EQ(count_characters("aé€😀"), 4);
  EXPECT_EQ(count_characters("\xff\x80z"), 2);
}

TEST(Utf8, ATextIsCutBetweenCharacters) {
  EXPECT_EQ(whole_characters("a€b", 3), "a");
  EXPECT_EQ(whole_characters("a€b", 4), "a€");
  EXPECT_EQ(whole_characters("a€", 4), "a€");
  EXPECT_EQ(whole_characters("a€", 9), "a€");
  EXPECT_EQ(whole_characters("\x80\x80\x80", 2), "");
}

}  // namespace
}  // namespace meseta
