#include "cli/linux/services/namespace_search.hpp"

#include <algorithm>

#include "text/page_values.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kAdvisedNamespacesMax = 10;

// Returns the names of the namespaces that have all of `services`. If `services` is empty, every
// namespace matches.
std::vector<std::string> namespaces_with(const std::vector<VisibleNamespace>& visible,
                                         const std::vector<std::string>& services) {
  std::vector<std::string> names;
  for (const VisibleNamespace& space : visible) {
    const auto is_there = [&](const std::string& service) {
      return std::count(space.services.begin(), space.services.end(), service) > 0;
    };
    if (std::all_of(services.begin(), services.end(), is_there)) names.push_back(space.name);
  }
  return names;
}

std::string with_services(const NamespaceSearch& search) {
  return search.services.empty() ? "" : " with '" + join_texts(search.services, "' and '") + "'";
}

}  // namespace

Result<std::string> pick_namespace(const NamespaceSearch& search) {
  const std::string no_services = search.folder.empty()
                                      ? "HOME is not set, so there is no default for --state-dir"
                                      : "there are no services in " + search.folder;
  const std::string master = "the master " + search.masters;
  const std::string list_command = "`meseta ps --master " + search.masters + "`";
  if (!search.visible) {
    std::string why = search.visible.error().message;
    if (why.starts_with(search.masters + ": ")) why.erase(0, search.masters.size() + 2);
    return refuse(no_services + ", and asking " + master + " failed: " + why);
  }
  const std::vector<std::string> all = namespaces_with(*search.visible, {});
  if (all.empty()) {
    return refuse(no_services + ", and " + master + " has no namespace that you may see; start " +
                  "some with `meseta up FILE`, or see " + list_command);
  }
  const std::vector<std::string> candidates = namespaces_with(*search.visible, search.services);
  if (search.removes)
    return refuse(missing_name_text(search.masters, candidates.empty() ? all : candidates));
  // Use the only namespace even if it lacks the service. The master then reports that and suggests
  // a similar name.
  if (all.size() == 1) return all.front();
  if (candidates.size() == 1) return candidates.front();
  const std::string with = with_services(search);
  if (candidates.empty()) {
    return refuse(no_services + ", and " + master + " has no namespace" + with +
                  " that you may see; see " + list_command);
  }
  return refuse(master + " has several namespaces" + with + "; " + namespace_advice(candidates) +
                ", or see " + list_command);
}

OtherNamespaces other_namespaces(const NamespaceSearch& search) {
  if (!search.visible) return {};
  const std::vector<std::string> candidates = namespaces_with(*search.visible, search.services);
  if (candidates.empty()) return {};
  if (candidates.size() == 1 && !search.services.empty() && !search.removes)
    return {.chosen = candidates.front()};
  return {.hint = "using the state folder " + search.folder + "; for the namespaces" +
                  with_services(search) + " at " + search.masters + ", " +
                  namespace_advice(candidates)};
}

std::string missing_name_text(const std::string& masters, const std::vector<std::string>& names) {
  return "this command needs the name of a namespace on the master " + masters + "; " +
         namespace_advice(names);
}

std::string namespace_advice(const std::vector<std::string>& names) {
  if (names.size() <= kAdvisedNamespacesMax) return "add --namespace " + join_texts(names, " or ");
  const std::vector<std::string> first(names.begin(), names.begin() + kAdvisedNamespacesMax);
  return "add --namespace " + join_texts(first, " or ") + " or one of " +
         std::to_string(names.size() - first.size()) + " more";
}

}  // namespace meseta::cli
