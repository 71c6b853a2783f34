#include "backends/linux/io/os/long_output.hpp"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <sstream>
#include <thread>

#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {
namespace {

class LongOutputTest : public testing::Test {
 protected:
  ~LongOutputTest() override { close(file_); }

  void write(const std::string& text) const {
    ASSERT_EQ(::write(file_, text.data(), text.size()), static_cast<ssize_t>(text.size()));
  }
  // The content after the zeros that a file system can leave.
  [[nodiscard]] std::string left() const {
    std::ostringstream text;
    text << std::ifstream(folder_.path("f")).rdbuf();
    const std::string all = text.str();
    EXPECT_EQ(static_cast<std::size_t>(output_start(file_).offset) + all.size(),
              lines(kLines).size());
    return all.substr(std::min(all.find_first_not_of('\0'), all.size()));
  }
  static std::string lines(int count) {
    std::string text;
    for (int i = 0; i < count; ++i) text += std::to_string(i) + "\n";
    return text;
  }

  static constexpr int kLines = 100'000;
  TempFolder folder_;
  const int file_ = open(folder_.path("f").c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
};

TEST_F(LongOutputTest, KeepsHalfOfTheLimit) {
  const std::string all = lines(kLines);
  const auto size = static_cast<std::int64_t>(all.size());
  write(all);
  trim_output(file_, size);
  EXPECT_EQ(left(), all);
  trim_output(file_, size - 1);
  const std::string half = left();
  EXPECT_TRUE(all.ends_with(half));
  EXPECT_GE(half.size(), all.size() / 2 - 1);
  EXPECT_LT(half.size(), all.size() * 3 / 4);
  EXPECT_FALSE(output_start(file_).moving);
}

TEST_F(LongOutputTest, KeepsWhatIsWrittenMeanwhile) {
  std::atomic<bool> over = false;
  std::thread task([&] {
    for (int i = 0; i < kLines; ++i) write(std::to_string(i) + "\n");
    over = true;
  });
  while (!over) trim_output(file_, 50'000);
  task.join();
  trim_output(file_, 50'000);
  const std::string end = left();
  EXPECT_LE(end.size(), 50'000U);
  EXPECT_TRUE(lines(kLines).ends_with(end));
}

}  // namespace
}  // namespace meseta
