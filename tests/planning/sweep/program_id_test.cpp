#include "planning/sweep/program_id.hpp"

#include <gtest/gtest.h>

#include <string>

#include "planning/sweep/cell.hpp"

namespace meseta::planning {
namespace {

TEST(ProgramId, IsTheContentOfTheLinkersNote) {
  const std::string id = program_id();
  if (id.empty()) GTEST_SKIP() << "the linker writes no build id";
  const std::string type_and_owner("\3\0\0\0GNU\0", 8);
  EXPECT_GE(id.size(), 8U);
  EXPECT_NE(bytes_of_file("/proc/self/exe").find(type_and_owner + id), std::string::npos);
}

}  // namespace
}  // namespace meseta::planning
