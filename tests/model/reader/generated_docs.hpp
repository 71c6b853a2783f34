// generated_docs.hpp compares the generated part of a page in docs/ with the code that it
// describes.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <string>

#include "tests/model/traces/sample_file.hpp"

namespace meseta::testing {

// The generated part is between the lines `<!-- Generated from ... -->` and `<!-- End ... -->`.
// With MESETA_REWRITE in the environment it is replaced instead.
inline void expect_generated(const std::string& path, const std::string& text) {
  const std::string page = text_of_file(path);
  const std::size_t begin = page.find("-->\n", page.find("<!-- Generated from ")) + 4;
  const std::size_t end = page.find("<!-- End of the generated part. -->");
  ASSERT_TRUE(begin <= end && end != std::string::npos) << path << " has no generated part";
  const std::string expected = "\n" + text + "\n";
  if (std::getenv("MESETA_REWRITE") != nullptr) {
    std::ofstream(path) << page.substr(0, begin) + expected + page.substr(end);
    return;
  }
  EXPECT_EQ(page.substr(begin, end - begin), expected)
      << path << " is out of date. To update it, run this test with MESETA_REWRITE=1.";
}

}  // namespace meseta::testing
