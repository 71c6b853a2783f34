#include "services/reconcile/registry_logins.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {

namespace {

constexpr const char* kHubRegistry = "registry-1.docker.io";

// An ImageSource is a registry and, for Docker Hub, the account that an image belongs to. Accounts
// are distinguished because most images on Docker Hub are public, and an unnecessary login could
// only make their pulls fail.
using ImageSource = std::pair<std::string, std::string>;

ImageSource source_of_image(std::string image) {
  const auto first_part = [&] {
    return image.find('/') == std::string::npos ? "" : image.substr(0, image.find('/'));
  };
  const std::string host = first_part();
  if (host.find_first_of(".:") != std::string::npos || host == "localhost") {
    if (host != kHubRegistry && host != "docker.io" && host != "index.docker.io") return {host, ""};
    image.erase(0, host.size() + 1);
  }
  return {kHubRegistry, first_part()};
}

// Returns the sources of all images of the task. Docker's official images belong to no account, and
// are left out.
std::set<ImageSource> image_sources_of(const TaskSpec& task) {
  std::set<ImageSource> sources{source_of_image(task.image)};
  for (const Companion* const one : companions_of(task))
    sources.insert(source_of_image(one->image));
  for (const char* const account : {"", "library"}) sources.erase({kHubRegistry, account});
  return sources;
}

void add_stored_logins(const Service& service, std::map<ImageSource, RegistryLogin>& stored) {
  for (const RegistryLogin& login : service.logins) {
    for (const ImageSource& source : image_sources_of(service.target.task)) {
      if (source.first == login.registry) stored.emplace(source, login);
    }
  }
}

}  // namespace

void inherit_logins(const State& state, Stack& stack) {
  // Prefer the logins of the services in this file, because the flags of `meseta up` have kept
  // these logins up to date.
  std::map<ImageSource, RegistryLogin> stored;
  for (const ServiceSpec& spec : stack.services) {
    if (const Service* const known = state.find(spec.name)) add_stored_logins(*known, stored);
  }
  for (const Service& service : state.services) add_stored_logins(service, stored);
  for (ServiceSpec& spec : stack.services) {
    if (stored.empty() || spec.logins == removal_of_logins()) continue;
    const Service* const known = state.find(spec.name);
    const bool is_new = known == nullptr || known->removed;
    const auto earlier = is_new ? std::set<ImageSource>() : image_sources_of(known->target.task);
    for (const ImageSource& source : image_sources_of(spec.task)) {
      const auto has_login = [&](const std::vector<RegistryLogin>& logins) {
        return std::ranges::count(logins, source.first, &RegistryLogin::registry) > 0;
      };
      if (stored.contains(source) && !earlier.contains(source) && !has_login(spec.logins) &&
          (is_new || !has_login(known->logins)))
        spec.logins.push_back(stored.at(source));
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
                  std::to_string(kLoginsPerServiceMax) + " registry logins, or more than " +
                  std::to_string(kLoginBytesPerServiceMax) +
                  " bytes of login data; remove the stored logins with --forget-registry-auth");
  }
  return registries.empty() ? "" : "stores the login for " + registries;
}

// The advice is worded with "if", because many registries also deny access to an image that does
// not exist.
void advise_on_login(const Service& service, bool in_namespace, EndCause& cause) {
  if (cause.kind != EndCause::Kind::NoLogin) return;
  cause.text += service.logins.empty()
                    ? "; if the image is private, run"
                    : "; if the stored login has expired or is for another registry, run";
  cause.text += " `docker login`, and then `meseta up` with --with-registry-auth";
  if (!in_namespace) cause.text += " in a namespace";
}

}  // namespace meseta::services
