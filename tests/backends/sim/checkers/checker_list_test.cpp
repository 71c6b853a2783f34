#include "backends/sim/checkers/checker_list.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>

namespace meseta {
namespace {

// Records its name for each event.
class Witness final : public Checker {
 public:
  Witness(char name, EventFilter watched, std::string& shown)
      : name_(name), watched_(watched), shown_(shown) {}

  EventFilter watched() const override { return watched_; }
  void handled(const Handled&, std::span<const Want>, Time) override { shown_ += name_; }

 private:
  char name_;
  EventFilter watched_;
  std::string& shown_;
};

class CheckerListTest : public testing::Test {
 protected:
  CheckerListTest() {
    for (Witness* const one : {&stored_, &opened_, &sent_}) checker_list_.add(*one);
  }

  template <EventType T>
  std::string shown(T event) {
    shown_.clear();
    checker_list_.show({1, {}, NodeId{0}, {bodies_.make(std::move(event)), {}, {}}}, out_.wants(),
                       {});
    return shown_;
  }

  Bodies bodies_;
  Outbox out_{bodies_};
  std::string shown_;
  Witness stored_{'s', EventFilter::heard<Stored, StoreFailed>(), shown_};
  Witness opened_{'o', EventFilter::wanted(Want::Verb::Open) | EventFilter::heard<Stored>(),
                  shown_};
  Witness sent_{'m', EventFilter::sent<Revive>(), shown_};
  CheckerList checker_list_;
};

TEST_F(CheckerListTest, AnEventIsShownToThoseWhoLookAtItInTheirOrder) {
  EXPECT_EQ(shown(Stored{1}), "so");
  EXPECT_EQ(shown(StoreFailed{}), "s");
  EXPECT_EQ(shown(Alarm{}), "");
  EXPECT_EQ(shown(Revive{}), "");
}

TEST_F(CheckerListTest, WhatItsComponentWantsCountsToo) {
  out_.send(SessionId{1}, Revive{});
  EXPECT_EQ(shown(Alarm{}), "m");
  out_.open(NodeId{2});
  out_.open(NodeId{3});
  EXPECT_EQ(shown(Alarm{}), "om");
  EXPECT_EQ(shown(StoreFailed{}), "som");
}

}  // namespace
}  // namespace meseta
