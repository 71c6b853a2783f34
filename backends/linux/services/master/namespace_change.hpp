// A NamespaceChange is a caller's request to change a namespace, after the caller's rights have
// been checked.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "services/change_facts.hpp"
#include "services/state.hpp"

namespace meseta {

// The services of a state folder that a namespace takes over. Their framework continues under the
// name of the namespace.
struct Adoption {
  // The framework to take over. Its principal must be the namespace's owner. It keeps its user.
  std::string framework_id;
  std::string framework_name;
  services::State state;
};

struct NamespaceChange {
  // The name of the namespace. A change of the kind Up, or an adoption, creates the namespace.
  std::string name;
  // A request that repeats an earlier id gets the earlier answer, and is not applied again. If the
  // id is empty, every request is a new change.
  std::string request_id;
  // The principal that must own the namespace, or that will own a new namespace.
  std::string owner;
  // The default user for tasks. It is used only if the change creates the namespace.
  std::string user;
  // The edition of the NamespaceCopy against which the change was checked. If the namespace has
  // another edition by now, the outcome is Stale.
  std::optional<std::uint64_t> edition;
  bool check_only = false;  // If true, the change is only validated, and is not applied.
  services::Change change;
  services::ChangeFacts facts;
  // If set, this adoption is carried out instead of `change`. Repeating an adoption succeeds.
  std::optional<Adoption> adoption;
  // The teams that may not deploy in the namespace. A framework of such a team does not block the
  // namespace's name, even if the framework has that name.
  std::set<std::string> excluded_teams = {};
};

struct ChangeOutcome {
  enum class Kind : std::uint8_t {
    Done,       // The change is stored, and the views show it.
    Refused,    // The change is invalid.
    Unknown,    // There is no such namespace.
    Stale,      // The namespace has a different owner or edition. The change must be checked again.
    NameTaken,  // Another scheduler or namespace already uses the name.
    // This master is not the leader, or is busy. The change may or may not have been applied.
    Unavailable,
  };

  Kind kind = Kind::Done;
  std::string text;  // The lines to show to the user, or the error message.
  // The effects of the change on each service. Empty if this request only repeats an earlier
  // request with the same id.
  std::vector<services::ChangeEffect> effects = {};
};

// A copy of a namespace's state that shares no memory with the namespace, so another thread can use
// it. The state includes secrets.
struct NamespaceCopy {
  bool exists = false;
  std::string principal;
  std::string user;
  // A number that is different after each change of the namespace. 0 if the namespace does not
  // exist.
  std::uint64_t edition = 0;
  services::State state;
};

// The combined progress of all connected clients that write the listings of a namespace.
struct ListingProgress {
  bool has_clients = false;
  // The `addresses_revision` that all clients have applied. Empty if they have applied different
  // ones.
  std::string applied;
  // The reason why a client cannot apply the addresses, or empty. It is shown in the view's
  // `problems`.
  std::string problem;

  friend bool operator==(const ListingProgress&, const ListingProgress&) = default;
};

// How long a new leader waits for the clients of a namespace's listings to reconnect. A client that
// sends no request for this long is also dropped.
inline constexpr Duration kListingClientsWait = seconds(10);

}  // namespace meseta
