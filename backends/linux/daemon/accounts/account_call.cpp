#include "backends/linux/daemon/accounts/account_call.hpp"

#include <utility>

namespace meseta::accounts {

void AccountCall::fail(const Error& error) const {
  unsigned status = 500;
  if (error.kind == ErrorKind::Invalid) status = 400;
  if (error.kind == ErrorKind::Denied) status = 403;
  if (error.kind == ErrorKind::NotFound) status = 404;
  if (error.kind == ErrorKind::Unavailable) status = 503;
  exchange->answer(refused(status, error.message));
}

void AccountCall::answer(const std::function<void(JsonWriter&)>& write) const {
  std::string content;
  JsonWriter json(content);
  json.open_object();
  write(json);
  json.close();
  HttpResponse response = json_response(std::move(content));
  response.headers.emplace_back("Cache-Control", "no-store");
  exchange->answer(std::move(response));
}

void AccountCall::log(EventLog& log, const std::string& subject) const {
  log.write(LogLevel::Info, "accounts_changed",
            {{"call", request.path}, {"subject", subject}, {"principal", caller()}});
}

void change_then(AccountKeeper& keeper, const Call& call, AccountKeeper::Edit edit,
                 std::function<void()> next) {
  keeper.change(std::move(edit), [call, next = std::move(next)](const ErrorOr<void>& done) {
    done ? next() : call->fail(done.error());
  });
}

}  // namespace meseta::accounts
