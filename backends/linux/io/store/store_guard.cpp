#include "backends/linux/io/store/store_guard.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/store/registry_file.hpp"
#include "backends/linux/io/store/registry_head.hpp"
#include "engine/base/try.hpp"

namespace meseta {

StoreGuard::StoreGuard(std::string folder, std::string url, ClusterId wanted)
    : folder_(std::move(folder)),
      url_(std::move(url)),
      wanted_(wanted),
      known_(read_identity(folder_)),
      same_url_(read_file(folder_ + "/store") == url_ + "\n") {}

Result<void> StoreGuard::admit_empty() {
  // If the registry has disappeared, fail once, so that the leader steps down.
  if (std::exchange(had_head_, false)) return refuse("the registry has disappeared from the store");
  if (same_url_) return {};
  if (holds_registry(folder_)) {
    return refuse("the store has no registry, but " + folder_ +
                  " has one; move that registry to the store with `meseta registry copy`, or use "
                  "an empty --work-dir for a new cluster");
  }
  if (!known_.id.valid() || wanted_.valid()) return {};
  return refuse("the store has no registry, but this master belongs to the cluster " +
                to_string(known_.id) +
                " in another store; correct the URL, move the registry with `meseta registry "
                "copy`, or start an empty registry with --cluster-id " +
                to_string(known_.id));
}

Result<void> StoreGuard::admit(const Coordinator::Head& head) {
  if (!head.version) return admit_empty();
  const auto stored = parse_registry_head(head.text);
  TRY(stored);
  if (!stored->moved_to.empty()) return refuse(moved_registry_text(stored->moved_to));
  const ClusterIdentity& found = stored->identity;
  if (!found.id.valid()) return refuse("`meseta registry restore` or `copy` has not finished");
  const ClusterId expected = wanted_.valid() ? wanted_ : known_.id;
  if (expected.valid() && expected != found.id) {
    // The registry is empty, so this master's claim will set the wanted id.
    if (wanted_.valid() && stored->first == stored->end) return {};
    return refuse("the registry belongs to the cluster " + to_string(found.id) +
                  ", but this master belongs to " + to_string(expected) +
                  "; correct the URL, or set --cluster-id to the intended cluster");
  }
  had_head_ = true;
  // Write errors are ignored, so that a full disk does not keep a master from leading. The next
  // call tries again.
  const ClusterIdentity latest{found.id, std::max(found.epoch, known_.epoch)};
  const bool changed = latest.id != known_.id || latest.epoch != known_.epoch;
  if (!same_url_) same_url_ = write_durably(folder_ + "/store", url_ + "\n").has_value();
  if (changed && write_identity(folder_, latest)) known_ = latest;
  return {};
}

}  // namespace meseta
