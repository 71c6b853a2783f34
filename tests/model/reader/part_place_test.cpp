#include "model/reader/part_place.hpp"

#include <gtest/gtest.h>

#include <fstream>

namespace meseta {
namespace {

TEST(PartPlace, IsThatOfTheKeyOrOfWhatIsNextAroundIt) {
  const std::string file = ::testing::TempDir() + "part_place.yaml";
  std::ofstream(file) << "name: x\n"
                         "cluster:\n"
                         "  - {name: a, count: 1}\n"
                         "  - name: b\n"
                         "    count: 2\n";
  const std::vector<std::string> overrides{"network.latency=1ms", "cluster.b.count=3"};
  const auto place = [&](const char* part) { return place_of_part(file, overrides, part); };

  EXPECT_EQ(place("cluster"), file + ":2:1");
  EXPECT_EQ(place("cluster[0].count"), file + ":3:15");
  EXPECT_EQ(place("cluster[1].name"), file + ":4:5");
  EXPECT_EQ(place("cluster[1].count"), "--set cluster.b.count=3");
  EXPECT_EQ(place("cluster[1].resources"), file + ":4:5");
  EXPECT_EQ(place("cluster[7].name"), file + ":2:1");
  EXPECT_EQ(place("network"), "--set network.latency=1ms");
  EXPECT_EQ(place("faults"), file + ":1:1");
}

}  // namespace
}  // namespace meseta
