#include "backends/linux/io/os/file_name.hpp"

#include <gtest/gtest.h>

#include "backends/linux/io/os/percent.hpp"

namespace meseta {
namespace {

TEST(EncodedFileName, FitsHoweverLongTheNameIs) {
  const std::string plain(255, 'a');
  EXPECT_EQ(encoded_file_name(plain), plain);
  EXPECT_EQ(encoded_file_name(std::string(85, '/')), percent_encoded(std::string(85, '/')));
  EXPECT_LE(encoded_file_name(std::string(86, '/')).size(), 255);
  EXPECT_NE(encoded_file_name(std::string(86, '/')), encoded_file_name(std::string(87, '/')));
}

}  // namespace
}  // namespace meseta
