#include "cli/linux/accounts/first_contact.hpp"

#include <array>
#include <cstdio>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "engine/base/try.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

constexpr Duration kContactTimeout = seconds(5);

}  // namespace

Result<FirstContact> contact_master(const std::string& address, const std::string& fingerprint) {
  const auto tls = Tls::load({.verify_server = false});
  TRY(tls);
  const auto client = HttpClient::create(address, {.tls = *tls}, {.answer = kContactTimeout});
  TRY(client);
  const auto answer = client->ask({.method = "GET", .path = "/authority"});
  TRY(answer);
  simdjson::dom::parser parser;
  Json page;
  if (answer->status != 200 || parser.parse(answer->body).get(page) != simdjson::SUCCESS)
    return refuse(address + " is not a master that was set up with `meseta init`");
  // Keep only the first certificate. The fingerprint covers only that certificate, but any
  // certificate appended to it would be trusted too.
  const auto authority = accounts::first_certificate(text_in(page, "certificate"));
  if (!authority || accounts::fingerprint_of(*authority).value_or("") != fingerprint)
    return refuse(address + " belongs to another cluster");
  const auto store = accounts::store_named(text_in(page, "store"));
  const std::int64_t time = integer_in(page, "time").value_or(0);
  if (!store || time <= 0) return refuse(address + " runs a newer release");
  return FirstContact{address,
                      *authority,
                      *store,
                      accounts::unix_now() - time,
                      text_in(page, "etcd_version"),
                      text_in(page, "private_network_range")};
}

Result<void> FirstContact::check_clock(std::int64_t seconds_max) const {
  if (std::abs(clock_ahead_seconds) <= seconds_max) return {};
  return refuse("this machine's clock is " +
                readable_age(static_cast<double>(std::abs(clock_ahead_seconds))) +
                (clock_ahead_seconds > 0 ? " ahead of" : " behind") + " the clock of the master " +
                master + "; synchronize both with NTP");
}

Flag token_master_flag() {
  return {.name = "master",
          .value = "HOST:PORT",
          .help =
              "Address of a master, if the addresses in the token cannot be reached from here or "
              "have all changed.",
          .standard = "the addresses in the token"};
}

Result<accounts::Token> token_in(const Flags& flags) {
  std::string text = flags.argument();
  if (text == "-") {
    std::array<char, 1'024> input{};
    text.assign(input.data(), std::fread(input.data(), 1, input.size(), stdin));
  }
  auto token = accounts::parse_token(text);
  TRY(token);
  if (const auto given = flags.get("master")) {
    if (!is_address(*given)) return invalid_value("--master", *given, "HOST:PORT");
    token->masters = {*given};
  }
  return token;
}

Result<FirstContact> contact_cluster(const accounts::Token& token) {
  std::vector<std::string> errors;
  for (const std::string& address : token.masters) {
    auto contact = contact_master(address, token.fingerprint);
    if (contact) return contact;
    errors.push_back(contact.error().message);
  }
  return refuse("cannot reach any master listed in the token: " + join_texts(errors, "; "));
}

}  // namespace meseta::cli
