// Fuzzes the readers of tokens, tickets and stored accounts. What they accept is written the same.
#include <boost/crc.hpp>
#include <string>

#include "backends/linux/accounts/account_entries.hpp"
#include "backends/linux/accounts/notice.hpp"
#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/accounts/token.hpp"
#include "engine/base/check.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

namespace {

void fuzz_token(std::string_view text) {
  if (const auto token = accounts::parse_token(text))
    CHECK(accounts::parse_token(to_text(*token)).value_or(accounts::Token()) == *token);
}

// Random input would never have the right one.
std::string with_checksum(std::string_view bytes) {
  boost::crc_16_type crc;
  crc.process_bytes(bytes.data(), bytes.size());
  return std::string(bytes) + static_cast<char>(crc.checksum() >> 8U) +
         static_cast<char>(crc.checksum());
}

}  // namespace

void fuzz(std::string_view input) {
  fuzz_token(input);
  fuzz_token(std::string(accounts::Token::kPrefix) +
             accounts::encode_base64url(with_checksum(input)));
  static const accounts::TicketReader kReader{accounts::Authority::make("cluster").certificate, ""};
  CHECK(!kReader.read(input, 0));
  static_cast<void>(accounts::read_notice(std::string(input)));
  if (const auto read = accounts::read_accounts_copy(std::string(input)))
    CHECK(accounts::read_accounts_copy(accounts_copy(*read)).has_value());
}

}  // namespace meseta
