#include "backends/linux/daemon/pages/master_pages.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

namespace meseta {
namespace {

class StillClock final : public Clock {
 public:
  [[nodiscard]] Time now() const override { return {}; }
  void wake(Time) override {}
  [[nodiscard]] Time local(NodeId, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId, Time local) const override { return local; }
};

class MasterPagesTest : public testing::Test {
 protected:
  struct Nobody final : Observer {
    void handled(const Handled&, std::span<const Want>) override {}
  };

  void lead() {
    Outbox out(bodies_);
    master_.handle({.body = bodies_.make(Boot{})}, Time{1}, out);
    master_.handle({.body = bodies_.make(Elected{Epoch{1}, {}})}, Time{1}, out);
  }
  unsigned status(std::string_view path) {
    const auto page = pages_.get(path, {}, {});
    return page ? page->status : 404;
  }
  Bodies bodies_;
  Master master_{MasterOptions{}};
  Nobody nobody_;
  StillClock clock_;
  MasterPages pages_{master_, clock_, {}, nobody_};
};

TEST_F(MasterPagesTest, OnlyTheLeaderShowsItsState) {
  EXPECT_EQ(status("/state"), 503U);
  EXPECT_EQ(status("/redirect"), 503U);
  EXPECT_EQ(status("/metrics/snapshot"), 200U);
  EXPECT_EQ(status("/readyz"), 503U);
  lead();
  EXPECT_EQ(status("/state"), 200U);
  EXPECT_EQ(status("/redirect"), 307U);
  EXPECT_EQ(status("/other"), 404U);
}

TEST_F(MasterPagesTest, LimitsThePagesThatAreWrittenAtATime) {
  lead();
  std::vector<std::optional<HttpResponse>> pages;
  for (std::size_t i = 0; i < MasterPages::kPagesMax; ++i) {
    pages.push_back(pages_.get("/state", {}, {}));
    ASSERT_EQ(pages.back()->status, 200U);
  }
  EXPECT_EQ(status("/state"), 503U);
  pages.pop_back();
  EXPECT_EQ(status("/state"), 200U);
}

TEST_F(MasterPagesTest, APageEndsWithTheLeadership) {
  lead();
  const auto page = pages_.get("/state", {}, {});
  Outbox out(bodies_);
  master_.handle({.body = bodies_.make(Elected{Epoch{2}, {}})}, Time{2}, out);
  std::string text;
  EXPECT_EQ(page->next_part(text), HttpPart::Broken);
  EXPECT_EQ(text, "");
}

}  // namespace
}  // namespace meseta
