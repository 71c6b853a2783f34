#include "backends/linux/containers/common/image_reference.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace meseta {
namespace {

using testing::HasSubstr;

const std::string kSha = "sha256:" + std::string(64, 'a');

std::string read(const std::string& name, const std::string& registry = "r") {
  const auto image = parse_image_reference(name, registry);
  return image ? to_string(*image) : image.error().message;
}

TEST(ImageReference, HasTheParts) {
  EXPECT_EQ(read("registry.example:5000/team/app:1.2"), "registry.example:5000/team/app:1.2");
  EXPECT_EQ(read("debian"), "r/debian:latest");
  EXPECT_EQ(read("team/app:1"), "r/team/app:1");
  EXPECT_EQ(read("localhost/app"), "localhost/app:latest");
  EXPECT_EQ(read("[::1]:5000/app"), "[::1]:5000/app:latest");
  EXPECT_EQ(read("a/b@" + kSha), "r/a/b:latest@" + kSha);
}

// Docker calls its own registry by several names.
TEST(ImageReference, OfDockersOwnRegistryHasAUser) {
  const std::string hub = "registry-1.docker.io/";
  EXPECT_EQ(read("debian:12", kDockerHub), hub + "library/debian:12");
  EXPECT_EQ(read("docker.io/debian"), hub + "library/debian:latest");
  EXPECT_EQ(read("index.docker.io/team/app"), hub + "team/app:latest");
}

TEST(ImageReference, IsNoPathAndNothingElse) {
  for (const std::string& name :
       {std::string(), std::string("a b"), std::string("../a"), std::string("a/../b"),
        std::string("/a"), std::string("a/"), std::string("Debian"), std::string("a:"),
        std::string("a:.b"), std::string("a:b/c"), std::string("a@sha256:1"), std::string("-a"),
        std::string("h.x:port/a"), std::string("http://h/a"), "a:" + std::string(129, 't'),
        std::string(256, 'a')}) {
    EXPECT_THAT(read(name), HasSubstr("expected a name such as")) << name;
  }
  EXPECT_EQ(read("a:" + std::string(128, 't')), "r/a:" + std::string(128, 't'));
  EXPECT_EQ(read(std::string(255, 'a')), "r/" + std::string(255, 'a') + ":latest");
}

TEST(ImageReference, AMirrorCanHaveAPath) {
  for (const char* const address : {"h/a/b", "https://h/a/b/", "h/v2/a/b", "h/a/b/v2/"}) {
    EXPECT_EQ(parse_registry(address), "h/a/b") << address;
  }
  EXPECT_EQ(parse_registry("h/v2/"), "h");
  EXPECT_EQ(read("team/app", "h/a"), "h/a/team/app:latest");
  EXPECT_EQ(read("localhost/app", "h/a"), "localhost/app:latest");
}

TEST(ImageReference, RegistriesElsewhereAreAskedByHttps) {
  EXPECT_EQ(parse_registry("https://registry.example:5000/"), "registry.example:5000");
  EXPECT_EQ(parse_registry("docker.io"), kDockerHub);
  EXPECT_EQ(parse_registry("http://127.0.0.1:5000"), "127.0.0.1:5000");
  for (const char* const address : {"http://127.example", "http://registry.example:127", "", "a b",
                                    "h/../path", "h//path", "h/a?b", "ftp://h", "h:123456"}) {
    EXPECT_FALSE(parse_registry(address).has_value()) << address;
  }
  for (const char* const here : {"localhost", "localhost:1", "127.1.2.3:4", "[::1]", "[::1]:5"}) {
    EXPECT_TRUE(is_loopback_registry(here)) << here;
  }
  EXPECT_FALSE(is_loopback_registry("localhost.example"));
  EXPECT_FALSE(is_loopback_registry("128.0.0.1:5000"));
}

}  // namespace
}  // namespace meseta
