#include "backends/linux/containers/containerizers/docker/image.hpp"

#include <gtest/gtest.h>

#include "text/base64.hpp"

namespace meseta::docker {
namespace {

TEST(DockerImage, APullNamesTheRegistryAndOneTag) {
  const auto target = [](const std::string& name) {
    return pull_target(*parse_image_reference(name, kDockerHub));
  };
  const std::string path = "/images/create?fromImage=";
  const std::string digits(64, '1');
  EXPECT_EQ(target("debian"), path + "docker.io%2Flibrary%2Fdebian&tag=latest");
  EXPECT_EQ(target("docker.io/team/app:1"), path + "docker.io%2Fteam%2Fapp&tag=1");
  EXPECT_EQ(target("a.example:5000/app"), path + "a.example:5000%2Fapp&tag=latest");
  EXPECT_EQ(target("localhost/app:1@sha256:" + digits),
            path + "localhost%2Fapp&tag=sha256:" + digits);
}

std::string login(const std::string& json, const std::string& registry) {
  const std::string header =
      login_header(find_login(json, registry).value_or(RegistryLogin()), registry);
  const std::string name = "X-Registry-Auth: ";
  if (!header.starts_with(name) || !header.ends_with("\r\n")) return header;
  return from_base64(header.substr(name.size(), header.size() - name.size() - 2)).value_or("");
}

TEST(DockerImage, LoginsAreFoundByTheHost) {
  // ann:se:cret
  const std::string auth = R"({"auth": "YW5uOnNlOmNyZXQ="})";
  const std::string known =
      R"({"password":"se:cret","serveraddress":"a.example","username":"ann"})";
  for (const char* const name : {"a.example", "https://a.example", "https://a.example/v1/"}) {
    EXPECT_EQ(login(R"({"auths": {")" + std::string(name) + "\": " + auth + "}}", "a.example"),
              known);
  }
  EXPECT_EQ(login(R"({"a.example": )" + auth + "}", "a.example"), known);
  EXPECT_EQ(
      login(R"({"auths": {"https://index.docker.io/v1/": {"identitytoken": "t"}}})", kDockerHub),
      R"({"identitytoken":"t","serveraddress":"https://index.docker.io/v1/"})");
  for (const char* const other : {"", "{}", "no JSON", R"({"auths": {"b.example": {}}})",
                                  R"({"auths": {"a.example": {}}, "credsStore": "x"})"}) {
    EXPECT_EQ(login(other, "a.example"), "");
  }
}

TEST(DockerImage, TheHelperOfARegistryCountsBeforeThatOfAll) {
  const char* const config = R"({"credsStore": "all", "credHelpers": {"a.example": "own"}})";
  EXPECT_EQ(find_login(config, "a.example")->helper, "own");
  EXPECT_EQ(find_login(config, "b.example")->helper, "all");
}

TEST(DockerImage, AnInvalidConfigurationIsNotQuoted) {
  EXPECT_EQ(find_login("sesame", "a.example").error().message,
            "Docker's configuration: invalid JSON");
}

}  // namespace
}  // namespace meseta::docker
