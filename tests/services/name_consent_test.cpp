#include "services/network/name_consent.hpp"

#include <gtest/gtest.h>

namespace meseta::services::name_consent_test {
namespace {

using Texts = std::vector<std::string>;

// Returns the result for a team that may deploy `shop` and `front`.
Texts by_team(const Terms& next, const Terms* present = nullptr) {
  return unagreed_names("pay", next, present, [](const auto& space) { return space == "front"; });
}

TEST(NameConsent, ATeamAgreesOnlyForItsOwnNamespaces) {
  EXPECT_EQ(by_team({.aliases = {"bank"}, .allowed = {"blog", "front"}}),
            (Texts{"blog/bank", "blog/pay"}));
}

TEST(NameConsent, NamesInForceStayAndOnlyNewOnesNeedConsent) {
  const Terms present{.allowed = {"blog"}};
  EXPECT_EQ(by_team(present, &present), Texts());
  EXPECT_EQ(by_team({.aliases = {"bank"}, .allowed = {"blog", "wiki"}}, &present),
            (Texts{"blog/bank", "wiki/bank", "wiki/pay"}));
}

TEST(NameConsent, DeployingAgainIsNoConsent) {
  const Terms present{.allowed = {"blog"}, .unagreed = {"blog/pay"}};
  EXPECT_EQ(by_team(present, &present), present.unagreed);
  EXPECT_EQ(unagreed_names("pay", present, &present, [](const auto&) { return true; }),
            present.unagreed);
}

TEST(NameConsent, AServiceConsentsToTheNamespacesThatItCalls) {
  const NetworkEntry pay{
      .space = "shop", .service = "pay", .aliases = {"bank"}, .joins = {.unagreed = {"blog/pay"}}};
  NetworkEntry reader{.space = "blog", .joins = {.calls = {"wiki"}}};
  EXPECT_FALSE(has_consented(reader, pay, "pay") || has_consented(reader, pay, "pay-0"));
  EXPECT_TRUE(has_consented(reader, pay, "bank"));
  reader.joins.calls = {"shop"};
  EXPECT_TRUE(has_consented(reader, pay, "pay"));
}

}  // namespace
}  // namespace meseta::services::name_consent_test
