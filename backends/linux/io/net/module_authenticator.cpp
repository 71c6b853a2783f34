#include "backends/linux/io/net/module_authenticator.hpp"

#include <boost/algorithm/string/case_conv.hpp>

namespace meseta {

namespace {

AuthenticationRequest shown_to_module(const HttpRequest& request) {
  AuthenticationRequest shown{.method = request.method,
                              .path = request.path,
                              .bearer = std::string(request.credentials("Bearer"))};
  for (const auto& [name, value] : request.headers) {
    shown.headers.push_back({boost::to_lower_copy(name), value});
  }
  if (auto basic = basic_credential(request.credentials("Basic"))) {
    shown.user = std::move(basic->principal);
    shown.password = std::move(basic->secret);
  }
  return shown;
}

}  // namespace

void ModuleAuthenticator::identify(const HttpRequest& request,
                                   Authenticator::Identified identified) {
  if (!module_) return identified(std::nullopt);
  if (waiting_ == kWaitingMax) return identified(std::unexpected(too_many_logins()));
  ++waiting_;
  const auto found = std::make_shared<Result<std::optional<std::string>>>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::Logins,
      [authenticator = module_, shown = shown_to_module(request), found] {
        *found = authenticator->authenticate(shown);
      },
      [this, found, identified = std::move(identified)] {
        --waiting_;
        if (*found) return identified(**found);
        HttpResponse answer =
            refused(401, "The credentials are invalid: " + found->error().message);
        answer.headers.emplace_back("WWW-Authenticate", "Basic realm=\"meseta\"");
        identified(std::unexpected(std::move(answer)));
      });
}

}  // namespace meseta
