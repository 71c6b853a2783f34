#include "backends/linux/accounts/ticket.hpp"

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/accounts/token.hpp"
#include "engine/base/try.hpp"

namespace meseta::accounts {

namespace {

// The prefix of every ticket. It is part of the signed text, so that the signature of a certificate
// can never be used as the signature of a ticket.
constexpr std::string_view kTicketPrefix = "ticket1.";

}  // namespace

Result<std::string> ticket_header(const Ticket& ticket, const Authority& authority) {
  std::string text;
  JsonWriter json(text);
  json.open_object(JsonWriter::Shape::Flat);
  json.key("principal").text(ticket.principal);
  json.key("login").text(ticket.login);
  json.key("role").text(name_of(ticket.role));
  write_names("owners", ticket.owners, json);
  json.key("server").text(ticket.server);
  json.key("ends").fixed(ticket.expires_at, 0);
  if (ticket.private_network) json.key("private_network").boolean(true);
  json.close();
  const std::string content = std::string(kTicketPrefix) + encode_base64url(text);
  const auto signature = authority.sign(content);
  TRY(signature);
  return "Bearer " + content + "." + encode_base64url(*signature);
}

Result<std::string> authority_header(const Authority& authority, std::int64_t now) {
  return ticket_header({.principal = std::string(kAuthorityPrincipal),
                        .role = Role::Admin,
                        .server = Ticket::kForMasters,
                        .expires_at = now + Ticket::kLifetimeSeconds},
                       authority);
}

Result<Ticket> TicketReader::read(std::string_view bearer, std::int64_t now) const {
  const std::size_t dot = bearer.find('.', kTicketPrefix.size());
  if (!bearer.starts_with(kTicketPrefix) || dot == std::string_view::npos ||
      !is_signed(authority, bearer.substr(0, dot),
                 decode_base64url(bearer.substr(dot + 1)).value_or(""))) {
    return refuse("The ticket was not issued by this cluster");
  }
  const std::string text =
      decode_base64url(bearer.substr(kTicketPrefix.size(), dot - kTicketPrefix.size()))
          .value_or("");
  simdjson::dom::parser parser;
  Json page;
  const bool parsed = parser.parse(text).get(page) == simdjson::SUCCESS;
  const auto role = parsed ? role_named(text_in(page, "role")) : std::nullopt;
  if (!role) return refuse("The ticket was issued by a later release");
  Ticket ticket{
      text_in(page, "principal"),     text_in(page, "login"),  *role,
      texts_in(page, "owners"),       text_in(page, "server"), integer_in(page, "ends").value_or(0),
      is_set(page, "private_network")};
  if (ticket.server != server) return refuse("The ticket is for " + ticket.server);
  if (ticket.expires_at <= now) {
    return refuse("The ticket expired " + std::to_string(now - ticket.expires_at) +
                  " s ago; if it was just issued, this machine's clock differs from the leader's");
  }
  return ticket;
}

}  // namespace meseta::accounts
