#include "backends/linux/accounts/notice.hpp"

#include "backends/linux/io/net/address.hpp"

namespace meseta::accounts {

Notice notice_of(const Accounts& accounts) {
  Notice notice{.revoked = accounts.revoked, .refuses_copies = true};
  for (const auto& [principal, account] : accounts.all) {
    if (account->rights.role == Role::Master)
      notice.masters.push_back(account->machine.master_address());
    if (account->rights.role != Role::Metrics) continue;
    for (const Login& login : account->logins) notice.scrapers.emplace_back(principal, login.hash);
  }
  return notice;
}

std::string to_text(const Notice& notice) {
  std::string text;
  JsonWriter json(text);
  json.open_object(JsonWriter::Shape::Flat);
  write_names("masters", notice.masters, json);
  json.key("scrapers").open_object(JsonWriter::Shape::Flat);
  for (const auto& [principal, hash] : notice.scrapers) json.key(hash).text(principal);
  json.close();
  write_names("revoked", notice.revoked, json);
  json.key("refuses_copies").boolean(notice.refuses_copies);
  json.close();
  return text;
}

Result<Notice> read_notice(const std::string& text) {
  simdjson::dom::parser parser;
  Json page;
  if (parser.parse(text).get(page) != simdjson::SUCCESS)
    return refuse("the notice is not valid JSON");
  Notice notice{.masters = texts_in(page, "masters"),
                .revoked = texts_in(page, "revoked"),
                .refuses_copies = is_set(page, "refuses_copies")};
  if (!parse_addresses(join_texts(notice.masters, ",")))
    return refuse("the notice lists no masters");
  for (const auto& [hash, principal] : members_in(page, "scrapers"))
    notice.scrapers.emplace_back(value_text(principal), hash);
  return notice;
}

}  // namespace meseta::accounts
