#include "engine/resources/text_cursor.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta {
namespace {

TEST(Quoted, ShowsAtMost40BytesAndWholeCharacters) {
  const std::string before(39, 'a');
  EXPECT_EQ(quote_input(before + "b"), "'" + before + "b'");
  EXPECT_EQ(quote_input(before + "bc"), "'" + before + "b...'");
  EXPECT_EQ(quote_input(before + "\u00fc"),
            "'" + before + "...'");  // Its second byte would be the 41st.
}

TEST(Quoted, HidesControlCharacters) { EXPECT_EQ(quote_input("a\x1b[2J\n"), "'a?[2J?'"); }

}  // namespace
}  // namespace meseta
