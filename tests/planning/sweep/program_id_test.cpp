#include "planning/sweep/program_id.hpp"

#include <gtest/gtest.h>

#include <string>

#include "planning/sweep/cell.hpp"

namespace meseta::planning {
namespace {

TEST(ProgramId, IsTheContentOfTheLinkersNote) {
  const std::string id = program_id();
  const std::string type_and_owner("\3\0\0\0GNU\0", 8);
  const std::string first_page = bytes_of_file("/proc/self/exe").substr(0, 4096);
  if (first_page.find(type_and_owner) == std::string::npos) GTEST_SKIP() << "has no build id";
  EXPECT_GE(id.size(), 8U);
  EXPECT_NE(first_page.find(type_and_owner + id), std::string::npos);
}

}  // namespace
}  // namespace meseta::planning
