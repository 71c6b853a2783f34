#include "backends/linux/io/net/authenticator.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "tests/backends/linux/waiting.hpp"
#include "text/base64.hpp"

namespace meseta {
namespace {

// The hash is that of `open sesame`.
constexpr const char* kAliceAndBob = R"({"credentials": [
    {"principal": "alice", "secret": "wonderland"},
    {"principal": "bob", "secret": "$6$salt$Y6g9DOGvmKi.rUZj4wYRsu81e/xiQjZOHDVgZQsASfa8nA3EvFKBHUDMWxS2ICbOEloc1kersS3PKn8yosbNh1"}]})";

HttpRequest request(const std::string& authorization) {
  return {.headers = {{"authorization", authorization}}};
}
std::string basic(const std::string& credential) { return "Basic " + to_base64(credential); }

class AuthenticatorTest : public testing::Test {
 protected:
  // Runs the reactor until the client is identified. Returns its principal, or the status of the
  // answer.
  std::string identify(const std::string& authorization) {
    std::string found;
    bool now = true;
    authenticator_.identify(request(authorization), [&](const Authenticator::Identity& identity) {
      found = identity ? identity->value_or("nobody") : std::to_string(identity.error().status);
      if (!now) reactor_.stop();
    });
    now = false;
    waited_ = found.empty();
    if (waited_) run_until_stopped(reactor_);
    return found;
  }

  Reactor reactor_;
  Authenticator authenticator_{reactor_, *Credentials::parse(kAliceAndBob)};
  bool waited_ = false;
};

TEST_F(AuthenticatorTest, IdentifiesTheClientByItsHeader) {
  EXPECT_EQ(identify(basic("alice:wonderland")), "alice");
  EXPECT_EQ(identify("bAsIc  " + to_base64("bob:open sesame")), "bob");
  for (const std::string& header :
       std::vector<std::string>{"", "Basic", "Basic ?", basic("alice"), basic("alice:no"),
                                basic("carol:wonderland"), "Bearer " + to_base64("alice:no")}) {
    EXPECT_EQ(identify(header), "nobody") << header;
  }
}

TEST_F(AuthenticatorTest, VerifiesAHashInTheBackgroundAndOnce) {
  EXPECT_EQ(identify(basic("bob:open sesame")), "bob");
  EXPECT_TRUE(waited_);
  EXPECT_EQ(identify(basic("bob:open sesame")), "bob");
  EXPECT_FALSE(waited_);
  EXPECT_EQ(identify(basic("bob:close sesame")), "nobody");
  EXPECT_EQ(identify(basic("bob:open sesame")), "bob");
  EXPECT_FALSE(waited_);
}

TEST_F(AuthenticatorTest, RequestsWithTheSameCredentialShareOneVerification) {
  std::size_t identified = 0;
  const std::size_t requests = 2 * Authenticator::kWaitingMax;
  for (std::size_t i = 0; i < requests; ++i) {
    authenticator_.identify(request(basic("bob:open sesame")),
                            [&](const Authenticator::Identity& identity) {
                              EXPECT_EQ(identity->value_or(""), "bob");
                              if (++identified == requests) reactor_.stop();
                            });
  }
  run_until_stopped(reactor_);
  EXPECT_EQ(identified, requests);
}

TEST_F(AuthenticatorTest, TooManyCredentialsAtOnceAreRefused) {
  std::size_t refused = 0;
  for (std::size_t i = 0; i <= Authenticator::kWaitingMax; ++i) {
    authenticator_.identify(request(basic("bob:" + std::to_string(i))),
                            [&](const Authenticator::Identity& identity) {
                              if (!identity && identity.error().status == 503) ++refused;
                            });
  }
  EXPECT_EQ(refused, 1U);
}

}  // namespace
}  // namespace meseta
