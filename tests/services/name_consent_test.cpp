#include "services/network/name_consent.hpp"

#include <gtest/gtest.h>

namespace meseta::services::name_consent_test {
namespace {

using Texts = std::vector<std::string>;

// Returns the result for a team that may deploy `shop` and `front`.
Texts by_team(const Terms& next, const Terms* present = nullptr) {
  return names_pending_consent("pay", next, present,
                               [](const auto& space) { return space == "front"; });
}

TEST(NameConsent, ATeamAgreesOnlyForItsOwnNamespaces) {
  EXPECT_EQ(by_team({.aliases = {"bank"}, .allowed_namespaces = {"blog", "front"}}),
            (Texts{"blog/bank", "blog/pay"}));
}

TEST(NameConsent, NamesInForceStayAndOnlyNewOnesNeedConsent) {
  const Terms present{.allowed_namespaces = {"blog"}};
  EXPECT_EQ(by_team(present, &present), Texts());
  EXPECT_EQ(by_team({.aliases = {"bank"}, .allowed_namespaces = {"blog", "wiki"}}, &present),
            (Texts{"blog/bank", "wiki/bank", "wiki/pay"}));
}

TEST(NameConsent, DeployingAgainIsNoConsent) {
  const Terms present{.allowed_namespaces = {"blog"}, .pending_consent = {"blog/pay"}};
  EXPECT_EQ(by_team(present, &present), present.pending_consent);
  EXPECT_EQ(names_pending_consent("pay", present, &present, [](const auto&) { return true; }),
            present.pending_consent);
}

TEST(NameConsent, AServiceConsentsToTheNamespacesThatItCalls) {
  const NetworkEntry pay{.space = "shop",
                         .service = "pay",
                         .aliases = {"bank"},
                         .membership = {.pending_consent = {"blog/pay"}}};
  NetworkEntry reader{.space = "blog", .membership = {.accepted_namespaces = {"wiki"}}};
  EXPECT_FALSE(has_consented(reader, pay, "pay") || has_consented(reader, pay, "pay-0"));
  EXPECT_TRUE(has_consented(reader, pay, "bank"));
  reader.membership.accepted_namespaces = {"shop"};
  EXPECT_TRUE(has_consented(reader, pay, "pay"));
}

}  // namespace
}  // namespace meseta::services::name_consent_test
