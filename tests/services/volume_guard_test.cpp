#include "services/data/volume_guard.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "services/data_volume.hpp"

namespace meseta::services::volume_guard_test {
namespace {

using Phase = VolumeGuard::Phase;
using Kind = DataOrder::Kind;

// A source and its copy, with a scheduler that says anything that it has ever had a reason to say.
struct TwoCopies {
  VolumeGuard source = VolumeGuard::of_new("shop.db.0");
  VolumeGuard copy = VolumeGuard::of_new(std::string("shop.db.0") + kCopyMark + "2");
  int source_writes = 0;
  int copy_writes = -1;
  std::vector<DataOrder> orders{{.kind = Kind::Seal, .successor = "copy"}, {.kind = Kind::Release}};

  void deliver(const DataOrder order) {
    (order.kind == Kind::Fetch || order.kind == Kind::Open ? copy : source).apply_order(order);
    if (order.kind == Kind::Fetch && copy.may_be_filled(order.seal)) {
      const bool is_sent = source.phase == Phase::Sealed && source.seal == order.seal;
      copy_writes = is_sent ? source_writes : -1;
      if (is_sent) copy.phase = Phase::Complete;
    }
    if (source.phase == Phase::Open) ++source_writes;
    if (source.phase == Phase::Sealed) orders.push_back({.kind = Kind::Fetch, .seal = source.seal});
    if (copy.phase == Phase::Complete)
      orders.push_back({.kind = Kind::Retire, .seal = copy.seal, .successor = "copy"});
    if (source.phase == Phase::Retired) orders.push_back({.kind = Kind::Open});
  }
};

TEST(DataOrder, AnEarlierAgentReadsEachOrderExceptOneForAPartOfAVolume) {
  const auto is_read_by_earlier = [](const DataOrder& order) {
    const std::string bytes = data_bytes(order);
    Decoder decoder(kCopiesEncoding);
    decoder.feed(bytes);
    DataOrder read;
    decoder.decode(read);
    return decoder.done();
  };
  const DataOrder partial{.kind = Kind::Receive, .part = {.folder = "rows"}, .replaced = "source"};
  EXPECT_TRUE(is_read_by_earlier({.kind = Kind::Receive}));
  EXPECT_FALSE(is_read_by_earlier(partial));
  EXPECT_EQ(from_data_bytes<DataOrder>(data_bytes(partial)).value_or(DataOrder()).replaced,
            "source");
}

RC_GTEST_PROP(VolumeGuard, LetsOnlyTheLatestCopyBeUsedInAnyOrderOfOrders, ()) {
  TwoCopies two;
  for (int i = 0; i < 60; ++i) {
    two.deliver(
        two.orders[*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, two.orders.size()))]);
    if (two.source.phase == Phase::Retired) RC_ASSERT(two.copy_writes == two.source_writes);
    if (two.copy.wait_reason().empty()) RC_ASSERT(two.source.phase == Phase::Retired);
  }
}

TEST(VolumeGuard, ACopyFromBeforeAReleaseDoesNotTakeThePlaceOfItsSource) {
  VolumeGuard source;
  source.apply_order({.kind = Kind::Seal, .successor = "copy"});
  const std::uint64_t first = source.seal;
  source.apply_order({.kind = Kind::Release});
  source.apply_order({.kind = Kind::Seal, .successor = "copy", .hostname = "b"});
  source.apply_order({.kind = Kind::Retire, .seal = first, .successor = "copy"});
  EXPECT_EQ(source.phase, Phase::Sealed);
  source.apply_order({.kind = Kind::Retire, .seal = source.seal, .successor = "copy"});
  source.apply_order({.kind = Kind::Release});
  EXPECT_EQ(source.wait_reason(), "it is an old copy, as its data has moved to b");
}

}  // namespace
}  // namespace meseta::services::volume_guard_test
