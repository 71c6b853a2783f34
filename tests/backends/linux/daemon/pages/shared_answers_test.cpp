#include "backends/linux/daemon/pages/shared_answers.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta {
namespace {

class SharedAnswersTest : public testing::Test, public Clock {
 public:
  [[nodiscard]] Time now() const override { return now_; }
  void wake(Time) override {}
  [[nodiscard]] Time local(NodeId, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId, Time local) const override { return local; }

 protected:
  // Each letter of the key is a part. Only readers without a principal can join.
  HttpResponse share(const std::string& key) {
    const auto rest = [this, key, next = std::size_t{0}](std::string& text) mutable {
      ++written_;
      text += key[next++];
      return next == key.size() ? HttpPart::Last : HttpPart::More;
    };
    return answers_.share(key, [](const Subject& reader) { return !reader.principal; },
                          {.next_part = rest});
  }
  static std::string read(const HttpResponse& response) {
    std::string text;
    HttpPart made = HttpPart::More;
    while (made == HttpPart::More) made = response.next_part(text);
    return made == HttpPart::Last ? text : "broken";
  }

  Time now_;
  int written_ = 0;
  SharedAnswers answers_{*this, {.bytes_max = 5, .answers_max = 2, .readers_max = 3}};
};

TEST_F(SharedAnswersTest, AnAnswerIsWrittenOnceForTheReadersThatItFits) {
  const HttpResponse first = share("abc");
  EXPECT_EQ(read(answers_.join("abc", {}).value()), "abc");
  EXPECT_EQ(read(first), "abc");
  EXPECT_EQ(written_, 3);
  EXPECT_FALSE(answers_.join("ab", {}));
  EXPECT_FALSE(answers_.join("abc", {.principal = Text("other")}));
}

TEST_F(SharedAnswersTest, ItsAgeCountsFromItsBeginning) {
  const HttpResponse first = share("abc");
  now_ = now_ + milliseconds(999);
  EXPECT_EQ(read(answers_.join("abc", {}).value()), "abc");
  now_ = now_ + milliseconds(1);
  EXPECT_FALSE(answers_.join("abc", {}));
  EXPECT_EQ(read(first), "abc");
  EXPECT_FALSE(answers_.join("abc", {}));
  EXPECT_EQ(answers_.bytes(), 0U);
}

TEST_F(SharedAnswersTest, AReaderCanBeBehindByTheLimitAndNoMore) {
  for (const std::string key : {"abcde", "abcdef"}) {
    const HttpResponse slow = share(key);
    EXPECT_EQ(read(answers_.join(key, {}).value()), key);
    EXPECT_LE(answers_.bytes(), 5U);
    EXPECT_EQ(read(slow), key.size() == 5 ? key : "broken");
  }
}

TEST_F(SharedAnswersTest, FurtherAnswersAreNotSharedAndFurtherReadersAreRefused) {
  const HttpResponse a = share("a");
  const HttpResponse b = share("b");
  EXPECT_EQ(read(share("c")), "c");
  EXPECT_FALSE(answers_.join("c", {}));
  auto third = answers_.join("a", {});
  EXPECT_EQ(answers_.join("a", {}).value().status, 503U);
  third.reset();
  EXPECT_EQ(answers_.join("a", {}).value().status, 200U);
}

}  // namespace
}  // namespace meseta
