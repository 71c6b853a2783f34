#include "services/reconcile/registry_logins.hpp"

#include <algorithm>

namespace meseta::services {

Result<std::string> update_logins(Service& service, const std::vector<RegistryLogin>& given) {
  std::vector<RegistryLogin>& stored = service.logins;
  std::string registries;
  const auto note = [&](const RegistryLogin& login) {
    registries += (registries.empty() ? "" : " and ") + login.registry;
  };
  if (given == removal_of_logins()) {
    for (const RegistryLogin& login : stored) note(login);
    stored.clear();
    return registries.empty() ? "" : "forgets the login for " + registries;
  }
  for (const RegistryLogin& login : given) {
    auto place = std::ranges::lower_bound(stored, login.registry, {}, &RegistryLogin::registry);
    if (place == stored.end() || place->registry != login.registry)
      place = stored.insert(place, RegistryLogin());
    if (*place != login) note(login);
    *place = login;
  }
  std::size_t bytes = 0;
  for (const RegistryLogin& login : stored) bytes += login.secret.size();
  if (stored.size() > kLoginsPerServiceMax || bytes > kLoginBytesPerServiceMax) {
    return refuse("'" + service.name + "' would have more than " +
                  std::to_string(kLoginsPerServiceMax) + " logins for registries, or more than " +
                  std::to_string(kLoginBytesPerServiceMax) +
                  " bytes of them; remove the stored ones with --forget-registry-auth");
  }
  return registries.empty() ? "" : "stores the login for " + registries;
}

// Many registries deny access also to an image that they do not have.
void advise_on_login(const Service& service, bool in_namespace, EndCause& cause) {
  if (cause.kind != EndCause::Kind::NoLogin) return;
  cause.text += service.logins.empty()
                    ? "; if the image is private, run"
                    : "; if the stored login has expired or is for another registry, run";
  cause.text += " `docker login`, and then `meseta up` with --with-registry-auth";
  if (!in_namespace) cause.text += " in a namespace";
}

}  // namespace meseta::services
