#include "backends/linux/containers/isolators/memory_protection.hpp"

#include <gtest/gtest.h>

#include "backends/linux/io/os/read_file.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

TEST(MemoryProtection, IsTheSumOfTheContainersThatRun) {
  const TempFolder parent;
  const auto protection = std::make_shared<MemoryProtection>();
  const auto kept = [&parent] { return read_file(parent.path("memory.low")); };
  auto first = protection->protect(parent.path("a"), 64);
  const auto second = protection->protect(parent.path("b"), 100);
  const TempFolder earlier;
  const auto recovered = protection->protect(earlier.path("c"), 7);
  EXPECT_EQ(read_file(earlier.path("memory.low")), "7");
  EXPECT_EQ(kept(), "164");
  protection->resize(parent.path("a"), 32);
  EXPECT_EQ(kept(), "132");
  first.reset();
  EXPECT_EQ(kept(), "100");
  protection->resize(parent.path("a"), 64);
  EXPECT_EQ(kept(), "100") << "it has ended";
}

}  // namespace
}  // namespace meseta
