#include "backends/linux/io/net/media_types.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace meseta {
namespace {

using api::Encoding;

TEST(MediaTypes, AnEncodingIsAcceptedUnlessItsWeightIsZero) {
  const std::vector<std::pair<const char*, std::optional<Encoding>>> headers{
      {"", Encoding::Json},
      {"*/*", Encoding::Json},
      {"text/html, *; q=.2", Encoding::Json},
      {"application/x-protobuf, application/json;q=0.1", Encoding::Json},
      {"APPLICATION/JSON", Encoding::Json},
      {"application/x-protobuf", Encoding::Protobuf},
      {"application/json;q=0, */*", Encoding::Protobuf},
      {"application/json; charset=utf-8; Q=0.000,application/x-protobuf", Encoding::Protobuf},
      {"application/json;q=0", std::nullopt},
      {"*/*;q=0", std::nullopt},
      {"application/jsonp, text/*", std::nullopt},
  };
  for (const auto& [header, encoding] : headers)
    EXPECT_EQ(accepted_encoding(header), encoding) << header;
}

TEST(MediaTypes, ParametersAndCaseOfAContentTypeDoNotMatter) {
  const auto encoding = [](const std::string& type) {
    return encoding_of({.headers = {{"content-type", type}}});
  };
  EXPECT_EQ(encoding("application/json; charset=utf-8"), Encoding::Json);
  EXPECT_EQ(encoding("Application/X-Protobuf ;a=b"), Encoding::Protobuf);
  EXPECT_EQ(encoding("application/json5").error().status, 415U);
  EXPECT_EQ(encoding(" ").error().status, 400U);
}

}  // namespace
}  // namespace meseta
