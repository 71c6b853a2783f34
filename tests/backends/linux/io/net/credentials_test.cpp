#include "backends/linux/io/net/credentials.hpp"

#include <crypt.h>
#include <gtest/gtest.h>

#include <string>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {
namespace {

// The hash is that of `open sesame`.
constexpr const char* kTwo = R"({"credentials": [
    {"principal": "alice", "secret": "wonderland"},
    {"principal": "bob", "secret": "$6$salt$Y6g9DOGvmKi.rUZj4wYRsu81e/xiQjZOHDVgZQsASfa8nA3EvFKBHUDMWxS2ICbOEloc1kersS3PKn8yosbNh1"}]})";

std::string refusal(const std::string& json) {
  const auto read = Credentials::parse(json);
  return read ? "" : read.error().message;
}

TEST(Credentials, MatchOnlyTheSecret) {
  const Credentials credentials = *Credentials::parse(kTwo);
  EXPECT_TRUE(credentials.matches({"alice", "wonderland"}));
  EXPECT_TRUE(credentials.matches({"bob", "open sesame"}));
  EXPECT_FALSE(credentials.matches({"bob", std::string("open sesame\0!", 13)}));
  constexpr const char* kHash =
      "$6$salt$Y6g9DOGvmKi.rUZj4wYRsu81e/"
      "xiQjZOHDVgZQsASfa8nA3EvFKBHUDMWxS2ICbOEloc1kersS3PKn8yosbNh1";
  for (const char* const secret : {"", "wonder", "wonderlandwonderland", "Wonderland", kHash}) {
    for (const char* const principal : {"alice", "bob", "carol"}) {
      EXPECT_FALSE(credentials.matches({principal, secret})) << secret;
    }
  }
}

std::string with_secret(const std::string& secret) {
  return R"({"credentials": [{"principal": "a", "secret": ")" + secret + "\"}]}";
}

TEST(Credentials, APasswordCanBeginWithADollar) {
  for (const char* const secret : {"$wonderland$", "$", "$$", "$6", "$ecret", "$x$y$z"}) {
    const auto credentials = Credentials::parse(with_secret(secret));
    ASSERT_TRUE(credentials) << credentials.error().message;
    EXPECT_TRUE(credentials->matches({"a", secret})) << secret;
  }
}

TEST(Credentials, EveryMethodOfCryptIsKnown) {
  for (const char* const method : {"$y$", "$gy$", "$7$", "$2b$", "$2a$", "$2y$", "$6$", "$5$",
                                   "$1$", "$md5", "$sha1", "$3$"}) {
    const char* const setting = crypt_gensalt(method, 0, nullptr, 0);
    ASSERT_NE(setting, nullptr) << method;
    const std::string hash = crypt("open sesame", setting);
    const auto credentials = Credentials::parse(with_secret(hash));
    ASSERT_TRUE(credentials) << credentials.error().message;
    EXPECT_TRUE(credentials->matches({"a", "open sesame"})) << hash;
    EXPECT_FALSE(credentials->matches({"a", hash})) << hash;
  }
}

TEST(Credentials, HashesThatCannotBeVerifiedAreRefused) {
  EXPECT_EQ(refusal(with_secret("$apr1$salt$7ikQ6zoZmBbT6G5mDgbTo1")),
            "column 18: 'a': the secret is a hash of an unsupported method, $apr1$; expected a "
            "password, or a hash as `mkpasswd` prints it");
  for (const char* const secret :
       {"$6$salt$short", "$5$", "$y$j9T$salt", "$argon2id$v=19$m=1$a$b"}) {
    EXPECT_NE(refusal(with_secret(secret)), "") << secret;
  }
}

TEST(Credentials, BecomeAHeaderForAClient) {
  const auto header = authorization_of(R"({"principal": "alice", "secret": "wonder:land"})");
  const HttpRequest request{.headers = {{"Authorization", *header}}};
  const auto credential = basic_credential(request.credentials("Basic"));
  ASSERT_TRUE(credential);
  EXPECT_EQ(credential->principal, "alice");
  EXPECT_EQ(credential->secret, "wonder:land");
  for (const char* const json :
       {"", "{}", R"({"principal": "alice"})", R"({"principal": "a:b", "secret": "c"})"}) {
    EXPECT_FALSE(authorization_of(json)) << json;
  }
}

TEST(Credentials, ErrorsNameTheColumn) {
  EXPECT_EQ(
      refusal("{}"),
      "credentials: missing; expected {\"credentials\": [{\"principal\": \"NAME\", \"secret\": "
      "\"TEXT\"}]}");
  EXPECT_EQ(refusal(R"({"credentials": [{"principal": "a"}]})"),
            "column 18: expected a principal and a secret, both non-empty strings");
  EXPECT_EQ(refusal(R"({"credentials": [{"principal": "a", "secret": ""}]})"),
            "column 18: expected a principal and a secret, both non-empty strings");
  EXPECT_EQ(refusal(R"({"credentials": [{"principal": "a", "secret": "b"},
                                        {"principal": "a", "secret": "c"}]})"),
            "column 93: 'a': the principal is listed twice");
  EXPECT_EQ(refusal(R"({"credentials": [{"principal": "team:web", "secret": "b"}]})"),
            "column 18: 'team:web': expected a principal without ':'");
}

}  // namespace
}  // namespace meseta
