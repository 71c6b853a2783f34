#include "services/network/name_consent.hpp"

#include <algorithm>
#include <set>

namespace meseta::services {

namespace {

// Returns `NAMESPACE/NAME` for each allowed namespace and each name that the service has there.
std::set<std::string> offered_names(const std::string& name, const Terms& terms) {
  std::set<std::string> all;
  for (const std::string& space : terms.allowed_namespaces) {
    all.insert(space + "/" + name);
    for (const std::string& alias : terms.aliases) all.insert(space + "/" + alias);
  }
  return all;
}

std::string namespace_in_offer(const std::string& item) { return item.substr(0, item.find('/')); }

}  // namespace

std::vector<std::string> names_pending_consent(
    const std::string& name, const Terms& next, const Terms* present,
    const std::function<bool(const std::string& space)>& speaks_for) {
  std::set<std::string> agreed;
  std::set<std::string> pending;
  if (present != nullptr) {
    agreed = offered_names(name, *present);
    pending.insert(present->pending_consent.begin(), present->pending_consent.end());
  }
  std::vector<std::string> unagreed;
  for (const std::string& item : offered_names(name, next)) {
    // A pending name stays pending. An admin who merely redeploys a team's file has not consented
    // on behalf of other namespaces.
    if (pending.contains(item) || (!agreed.contains(item) && !speaks_for(namespace_in_offer(item))))
      unagreed.push_back(item);
  }
  return unagreed;
}

std::vector<std::string> namespaces_to_consent(const Terms& terms) {
  std::set<std::string> spaces;
  for (const std::string& item : terms.pending_consent) spaces.insert(namespace_in_offer(item));
  return {spaces.begin(), spaces.end()};
}

bool has_consented(const NetworkEntry& reader, const NetworkEntry& service,
                   const std::string& name) {
  const bool is_alias = std::ranges::count(service.aliases, name) > 0;
  const std::string item = reader.space + "/" + (is_alias ? name : service.service);
  return !std::ranges::binary_search(service.membership.pending_consent, item) ||
         std::ranges::binary_search(reader.membership.accepted_namespaces, service.space);
}

}  // namespace meseta::services
