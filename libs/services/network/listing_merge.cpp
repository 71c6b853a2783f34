#include "services/network/listing_merge.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace meseta::services {

std::string merge_listings(const Stack& stack, const std::string& file, State& state) {
  std::map<std::string, std::string> origins;
  for (const ListingOrigin& one : std::exchange(state.origins, {})) origins[one.listing] = one.file;
  const auto earlier =
      std::exchange(state.listings, stack.listings.value_or(std::vector<Listing>()));
  std::set<std::string> named;
  for (const Listing& listing : state.listings) {
    named.insert(listing.file.name);
    state.origins.push_back({listing.file.name, file});
  }
  // All listings without a recorded origin come from the same services file. So if the stack
  // defines one of them, the stack is that file.
  const bool owns_unknown = std::any_of(earlier.begin(), earlier.end(), [&](const Listing& one) {
    return named.contains(one.file.name) && !origins.contains(one.file.name);
  });
  const bool removes_all = stack.listings && stack.listings->empty();
  std::string lines;
  for (const Listing& listing : earlier) {
    const std::string& path = listing.file.name;
    if (named.contains(path)) continue;
    const auto origin = origins.find(path);
    const bool known = origin != origins.end();
    if (removes_all || (known ? !file.empty() && origin->second == file : owns_unknown)) {
      lines += path + ": is no longer written\n";
      continue;
    }
    state.listings.push_back(listing);
    if (known) state.origins.push_back({path, origin->second});
    if (stack.listings) lines += path + ": a listing defined in another file; it is kept\n";
  }
  return lines;
}

}  // namespace meseta::services
