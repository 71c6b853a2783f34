#include "services/reconcile/registry_logins.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {

namespace {

// Returns the registry under which `up` stores a login for the image, unless --docker-registry
// replaces Docker's.
std::string registry_named_by(const std::string& image) {
  const std::size_t slash = image.find('/');
  const std::string host = image.substr(0, slash == std::string::npos ? 0 : slash);
  const bool is_host = host.find_first_of(".:") != std::string::npos || host == "localhost";
  return is_host && host != "docker.io" && host != "index.docker.io" ? host
                                                                     : "registry-1.docker.io";
}

std::set<std::string> registries_named_by(const TaskSpec& task) {
  std::set<std::string> registries;
  if (!task.image.empty()) registries.insert(registry_named_by(task.image));
  for (const Companion* const one : companions_of(task)) {
    if (!one->image.empty()) registries.insert(registry_named_by(one->image));
  }
  return registries;
}

}  // namespace

void inherit_logins(const State& state, Stack& stack) {
  std::map<std::string, const RegistryLogin*> stored;
  for (const Service& service : state.services) {
    for (const RegistryLogin& login : service.logins) stored.emplace(login.registry, &login);
  }
  for (ServiceSpec& spec : stack.services) {
    if (stored.empty() || spec.logins == removal_of_logins()) continue;
    std::set<std::string> lacking = registries_named_by(spec.task);
    for (const RegistryLogin& login : spec.logins) lacking.erase(login.registry);
    if (const Service* const known = state.find(spec.name); known != nullptr && !known->removed) {
      for (const RegistryLogin& login : known->logins) lacking.erase(login.registry);
      for (const std::string& old : registries_named_by(known->target.task)) lacking.erase(old);
    }
    for (const std::string& registry : lacking) {
      if (stored.contains(registry)) spec.logins.push_back(*stored.at(registry));
    }
  }
}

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
