#include "services/network/address_pool.hpp"

#include <gtest/gtest.h>

#include <set>

#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

class AddressPoolTest : public ::testing::Test, public AddressPool::Users {
 protected:
  void mark_all(AddressPool& to) const override { to.mark(state_); }
  Service& private_service() {
    ServiceSpec spec = spec_of("web", 0);
    spec.task.private_network = true;
    return ready_service(state_, spec);
  }

  const IpRange range_{.prefix = 20};
  State state_;
  AddressPool pool_{range_, 1, *this};
};

TEST_F(AddressPoolTest, NoAddressIsGivenTwiceAndThoseOfEndedInstancesComeBack) {
  Service& service = private_service();
  ASSERT_TRUE(pool_.assign_addresses(service));
  std::set<Ip> given{service.address};
  while (pool_.has_free(1)) {
    const Ip ip = add_instance(service, 1).private_address = pool_.take();
    ASSERT_TRUE(given.insert(ip).second);
  }
  EXPECT_EQ(*given.begin(), range_.first + 256);
  EXPECT_EQ(*given.rbegin() + 1, range_.routers().first);
  EXPECT_EQ(given.size(), 4'096U - 256 - 256);
  const Ip freed = service.instances.back().private_address;
  service.instances.pop_back();
  ASSERT_TRUE(pool_.has_free(1));
  EXPECT_EQ(pool_.take(), freed);
}

TEST_F(AddressPoolTest, AServiceKeepsItsAddressUnderANewLeader) {
  Service& service = private_service();
  ASSERT_TRUE(pool_.assign_addresses(service));
  const Ip address = service.address;
  AddressPool same_place(range_, 1, *this);
  ASSERT_TRUE(same_place.assign_addresses(service));
  EXPECT_EQ(service.address, address);
  ASSERT_TRUE(same_place.has_free(1));
  EXPECT_NE(same_place.take(), address);
}

TEST(IpRangeTest, OnlyWholeRangesOfAUsefulSizeAreRead) {
  EXPECT_EQ(IpRange::parse("172.24.0.0/16")->text(), "172.24.0.0/16");
  for (const char* const text : {"", "10.0.0.0", "10.0.0.0/24", "10.0.0.1/16", "10.0.0.0/0", "a/8"})
    EXPECT_FALSE(IpRange::parse(text)) << text;
}

}  // namespace
}  // namespace meseta::services
