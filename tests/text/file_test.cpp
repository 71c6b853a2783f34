#include "text/file.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tests/model/traces/sample_file.hpp"

namespace meseta {
namespace {

using testing::sample;

std::string error_of_file(const Result<std::string>& result) {
  return result ? "no error" : result.error().message;
}

TEST(File, GzipIsUnpackedAndAnythingElseIsNot) {
  DiskFiles files;
  const auto plain = files.read("scenarios/traces/sample.swf");
  const auto packed = files.read("scenarios/traces/sample.swf.gz");

  ASSERT_TRUE(plain && packed);
  EXPECT_EQ(*plain, sample("sample.swf"));
  EXPECT_EQ(*packed, *plain);
  EXPECT_EQ(*unpacked("text"), "text");
  EXPECT_EQ(*unpacked(""), "");
}

TEST(File, GzipMayHaveSeveralMembers) {
  const std::string packed = sample("sample.swf.gz");
  EXPECT_EQ(*unpacked(packed + packed), sample("sample.swf") + sample("sample.swf"));
}

TEST(File, DamagedOrCutOffGzipIsRefused) {
  const std::string packed = sample("sample.swf.gz");
  for (std::size_t size = 2; size < packed.size(); ++size) {
    EXPECT_EQ(error_of_file(unpacked(packed.substr(0, size))),
              "the gzip file is cut off; expected a complete file");
  }
  std::string damaged = packed;
  damaged[packed.size() - 6] ^= 1;  // In the checksum.
  EXPECT_EQ(error_of_file(unpacked(damaged)), "the gzip file is damaged; expected a complete file");
}

TEST(File, OtherCompressionsAndArchivesAreNamed) {
  EXPECT_EQ(error_of_file(unpacked("\xfd\x37zXZ and more")),
            "the file is compressed by xz; expected text or gzip, so unpack it with unxz");
  EXPECT_EQ(error_of_file(unpacked("BZh91AY&SY")),
            "the file is compressed by bzip2; expected text or gzip, so unpack it with bunzip2");
  EXPECT_EQ(error_of_file(unpacked("PK\x03\x04")),
            "the file is a zip archive or a workbook; expected the extracted file, or the table "
            "saved as CSV");
  EXPECT_EQ(error_of_file(unpacked(std::string(257, 'x') + "ustar")),
            "the file is a tar archive; expected the extracted file");
}

TEST(File, WhatWouldBecomeTooLargeIsRefused) {
  const std::string packed = sample("sample.swf.gz");
  const std::size_t size = sample("sample.swf").size();
  EXPECT_TRUE(unpacked(packed, size));
  EXPECT_EQ(error_of_file(unpacked(packed, size - 1)),
            "the file is too large; expected at most " + std::to_string(size - 1) + " bytes");
}

TEST(File, WhatCannotBeReadSaysWhy) {
  DiskFiles files;
  EXPECT_EQ(error_of_file(files.read("nowhere.csv")),
            "cannot read nowhere.csv: No such file or directory; expected a readable file");
  EXPECT_EQ(error_of_file(files.read("scenarios")),
            "cannot read scenarios: Is a directory; expected a readable file");
}

}  // namespace
}  // namespace meseta
