#include "cli/flags/addressed_namespace.hpp"

#include <mutex>
#include <set>

namespace meseta::cli {

namespace {

struct AddressedNamespaces {
  std::mutex mutex;
  std::set<std::string> names;
};

// Returns the process-wide set of namespaces. The set is never destroyed, because other threads can
// still report errors while the program exits.
AddressedNamespaces& addressed_namespaces() {
  static auto* const kAll = new AddressedNamespaces();
  return *kAll;
}

}  // namespace

void note_addressed_namespace(const std::string& space) {
  AddressedNamespaces& all = addressed_namespaces();
  const std::scoped_lock lock(all.mutex);
  if (!space.empty()) all.names.insert(space);
}

void forget_addressed_namespaces() {
  AddressedNamespaces& all = addressed_namespaces();
  const std::scoped_lock lock(all.mutex);
  all.names.clear();
}

std::string addressed_namespace() {
  AddressedNamespaces& all = addressed_namespaces();
  const std::scoped_lock lock(all.mutex);
  return all.names.size() == 1 ? *all.names.begin() : "";
}

}  // namespace meseta::cli
