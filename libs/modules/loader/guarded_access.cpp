// This file has the guarded() wrappers for authorizers and authenticators. If such a module fails,
// the client is denied access.
#include <algorithm>
#include <utility>

#include "modules/loader/guards.hpp"

namespace meseta {

namespace {

constexpr std::size_t kPrincipalBytesMax = 1024;

class GuardedAuthorizer final : public AuthorizationPolicy {
 public:
  explicit GuardedAuthorizer(ModuleInstance<AuthorizationPolicy> one) : module_(std::move(one)) {}

  [[nodiscard]] Result<bool> permits(const AccessRequest& request) const override {
    return module_.call_reported("permits()",
                                 [&](auto& policy) { return policy.permits(request); });
  }

 private:
  ModuleInstance<AuthorizationPolicy> module_;
};

bool is_principal(const std::string& name) {
  const auto is_control = [](unsigned char byte) { return byte < 0x20 || byte == 0x7f; };
  return !name.empty() && name.size() <= kPrincipalBytesMax &&
         std::none_of(name.begin(), name.end(), is_control);
}

class AuthenticatorChain final : public HttpAuthenticator {
 public:
  using Found = Result<std::optional<std::string>>;

  explicit AuthenticatorChain(std::vector<ModuleInstance<HttpAuthenticator>> chain)
      : chain_(std::move(chain)) {}

  [[nodiscard]] Found authenticate(const AuthenticationRequest& request) const override {
    Found first = std::nullopt;
    for (const auto& each : chain_) {
      Found found = ask(each, request);
      if (found && found->has_value()) return found;
      if (first) first = std::move(found);
    }
    return first;
  }

 private:
  // Calls one authenticator. An error that the module returns is passed on to the client. If the
  // module throws or returns an invalid principal, the details go only to the log, and the client
  // gets a generic error.
  static Found ask(const ModuleInstance<HttpAuthenticator>& one,
                   const AuthenticationRequest& request) {
    Found found;
    const auto called =
        one.call_reported("authenticate()", [&](auto& authenticator) -> Result<void> {
          found = authenticator.authenticate(request);
          if (!found || !found->has_value() || is_principal(**found)) return {};
          return refuse("expected a principal of 1 to 1024 bytes without control characters");
        });
    return called ? found : refuse("the authenticator has failed; see the daemon's log");
  }

  std::vector<ModuleInstance<HttpAuthenticator>> chain_;
};

}  // namespace

std::shared_ptr<AuthorizationPolicy> guarded(ModuleInstance<AuthorizationPolicy> one) {
  return std::make_shared<GuardedAuthorizer>(std::move(one));
}

std::shared_ptr<HttpAuthenticator> guarded(std::vector<ModuleInstance<HttpAuthenticator>> chain) {
  return std::make_shared<AuthenticatorChain>(std::move(chain));
}

}  // namespace meseta
