#include "backends/linux/accounts/token.hpp"

#include <gmock/gmock.h>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/accounts/ticket.hpp"

namespace meseta::accounts {
namespace {

const Token kSomeToken{Token::Kind::Master,
                       {"10.0.0.1:5050", "192.168.255.254:65532"},
                       hash_of("authority"),
                       "00ff00ff00ff00ff00ff00ff00ff00ff"};
constexpr std::int64_t kSomeDay = 1'800'000'000;

TEST(Token, IsReadAsPeopleCopyIt) {
  const std::string text = to_text(kSomeToken);
  for (const std::string& copied :
       {text, " " + text + "\r\n", "\"" + text + "\"", "\xEF\xBB\xBF" + text,
        text.substr(0, 40) + "\n  " + text.substr(40)}) {
    EXPECT_EQ(parse_token(copied).value_or(Token()), kSomeToken) << copied;
  }
}

TEST(Token, APartOfItOrAWrongLetterIsRefusedAndNotRepeated) {
  const std::string text = to_text(kSomeToken);
  for (std::size_t at = Token::kPrefix.size(); at + 1 < text.size(); ++at) {
    std::string mistyped = text;
    mistyped[at] = text[at] == 'x' ? 'y' : 'x';
    for (const std::string& wrong : {text.substr(0, at), mistyped}) {
      const auto read = parse_token(wrong);
      ASSERT_FALSE(read) << wrong;
      EXPECT_EQ(read.error().message, "the token is incomplete or mistyped; copy all of it again");
    }
  }
}

TEST(Ticket, HoldsOnlyOnItsAgentUntilItsEndAndAsItWasSigned) {
  const Authority own = Authority::make("cluster");
  Ticket ticket{"ci", "ci:1", Role::Team, {"namespace/shop"}, "10.0.0.2:5051", kSomeDay + 1};
  const auto bearer_of = [&](const Authority& signer) {
    return ticket_header(ticket, signer)->substr(std::string_view("Bearer ").size());
  };
  const TicketReader agent{own.certificate, ticket.server};
  const std::string bearer = bearer_of(own);
  EXPECT_EQ(agent.read(bearer, kSomeDay).value_or(Ticket()), ticket);
  EXPECT_FALSE(agent.read(bearer, kSomeDay + 1));
  EXPECT_FALSE(agent.read(bearer_of(Authority::make("cluster")), kSomeDay));
  for (const char* const other : {"10.0.0.3:5051", Ticket::kForMasters})
    EXPECT_FALSE((TicketReader{own.certificate, other}.read(bearer, kSomeDay)));
  ticket.role = Role::Admin;
  const std::string raised = bearer_of(own);
  EXPECT_FALSE(
      agent.read(raised.substr(0, raised.rfind('.')) + bearer.substr(bearer.rfind('.')), kSomeDay));
}

TEST(Authority, ACertificateIsRenewedAfterTenDays) {
  const Authority own = Authority::make("cluster");
  const auto issued = own.issue(*public_key_of(new_private_key()), {.ips = {"10.0.0.2"}}, kSomeDay);
  ASSERT_TRUE(issued);
  constexpr std::int64_t kDay = 86'400;
  EXPECT_FALSE(needs_renewal(*issued, kSomeDay + 10 * kDay));
  EXPECT_TRUE(needs_renewal(*issued, kSomeDay + 10 * kDay + 1));
  EXPECT_TRUE(needs_renewal(*issued, kSomeDay - kDay));
  EXPECT_TRUE(needs_renewal("", kSomeDay));
}

TEST(Authority, ItsCertificateDoesNotDependOnAClock) {
  const Authority own = Authority::make("cluster");
  for (const std::int64_t time : {std::int64_t{0}, kSomeDay, 100 * kSomeDay})
    EXPECT_TRUE(is_valid_at(own.certificate, time)) << time;
  const std::string signature = own.sign("text").value_or("");
  const auto renewed = Authority::with_key("cluster", own.key);
  ASSERT_TRUE(renewed);
  EXPECT_TRUE(is_signed(renewed->certificate, "text", signature));
}

TEST(Authority, ACertificateBehindThePinnedOneIsDropped) {
  const std::string own = Authority::make("cluster").certificate;
  EXPECT_EQ(first_certificate(own + Authority::make("other").certificate).value_or(""), own);
}

}  // namespace
}  // namespace meseta::accounts
