#include "cli/linux/accounts/token_request.hpp"

#include <utility>

#include "api/error_texts.hpp"
#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kUsesMax = 1'000'000;

Result<Json> ask_for_token(const TokenRequest& request, MasterQuery& master) {
  std::vector<std::pair<std::string, std::string>> body{{request.key, json_quoted(request.value)}};
  if (request.seconds != 0) body.emplace_back("seconds", std::to_string(request.seconds));
  if (request.uses != 0) body.emplace_back("uses", std::to_string(request.uses));
  return account_answer(master, master.call("/accounts/token", json_object(body)));
}

}  // namespace

std::vector<Flag> token_flags(const std::string& uses) {
  return {{.name = "expires",
           .value = std::string(kDuration),
           .help = "How long the token can be used. Logins and machines that have used it keep "
                   "their access.",
           .range = "1s to 366d",
           .standard = "1d"},
          {.name = "uses",
           .value = "N",
           .help = "Number of times the token can be used.",
           .range = "1 to " + std::to_string(kUsesMax),
           .standard = uses}};
}

Result<TokenRequest> TokenRequest::of(std::string key, std::string value, const Flags& flags) {
  const auto span = duration_in(flags, "expires", "1d", {"1s", "366d"});
  TRY(span);
  TokenRequest request{std::move(key), std::move(value), span->ns / meseta::seconds(1).ns};
  if (const auto given = flags.get("uses")) {
    const auto uses = parse_number("--uses", *given, 1, kUsesMax);
    TRY(uses);
    request.uses = *uses;
  }
  return request;
}

Result<std::string> TokenRequest::send(MasterQuery& master) const {
  return ask_for_token(*this, master).transform([](Json page) { return text_in(page, "token"); });
}

Result<std::string> TokenRequest::show(MasterQuery& master) const {
  const auto page = ask_for_token(*this, master);
  TRY(page);
  const std::int64_t times = integer_in(*page, "uses").value_or(1);
  const std::string often = times == 1          ? "once "
                            : times == kUsesMax ? ""
                                                : std::to_string(times) + " times ";
  complain(without_controls(
      "this token for `meseta " + std::string(key == "role" ? "join" : "login") + "` works " +
      often + "until " + text_in(*page, "ends") + "; its id is " + text_in(*page, "id")));
  return without_controls(text_in(*page, "token")) + "\n";
}

Result<Json> account_answer(const MasterQuery& master, Result<Json> answer) {
  if (answer || master.status() != 404 ||
      api::classify_error(answer.error().message) != ErrorKind::Unsupported)
    return answer;
  return refuse("this cluster has no accounts, because it was not created with `meseta init`");
}

}  // namespace meseta::cli
