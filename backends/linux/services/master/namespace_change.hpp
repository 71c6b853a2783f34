// A NamespaceChange is what a caller asks of a namespace, after its rights were checked.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "services/change_facts.hpp"
#include "services/state.hpp"

namespace meseta {

// The services of a folder. Their framework goes on under the name of the namespace.
struct Adoption {
  std::string framework_id;  // Its principal must be the owner. Its user stays.
  std::string framework_name;
  services::State state;
};

struct NamespaceChange {
  std::string name;        // Of the namespace. Up and an adoption create it.
  std::string request_id;  // A repetition gets the first answer. Empty: it is another change.
  std::string owner;       // The principal that the namespace must have, or gets.
  std::string user;        // Of a new namespace.
  std::optional<std::uint64_t> edition;  // That of the NamespaceCopy on which it was checked.
  bool check_only = false;               // It is refused as the change would be, but is not made.
  services::Change change;
  services::ChangeFacts facts;
  std::optional<Adoption> adoption;  // In place of the change. A repetition succeeds.
  // The teams that may not deploy in the namespace. Their frameworks cannot take its name.
  std::set<std::string> outsiders = {};
};

struct ChangeOutcome {
  enum class Kind : std::uint8_t {
    Done,         // It is stored, and the views show it.
    Refused,      // It is invalid.
    Unknown,      // There is no such namespace.
    Stale,        // The owner or the edition is another one. Check it again.
    Taken,        // Another scheduler has the name.
    Unavailable,  // This master does not lead, or is busy. The change may have been made.
  };

  Kind kind = Kind::Done;
  std::string text;  // Lines for the user, or the error.
  // Empty unless the change was made by this request, and not by an earlier one with its id.
  std::vector<services::ChangeEffect> effects = {};
};

// It shares no memory with the namespace. The state has the secrets.
struct NamespaceCopy {
  bool exists = false;
  std::string principal;
  std::string user;
  std::uint64_t edition = 0;  // Each change gives another. 0 if it does not exist.
  services::State state;
};

// What the live clients of the listings of a namespace say together.
struct ListingProgress {
  bool has_clients = false;
  std::string applied;  // The `addresses_revision` that all of them use. Empty: they differ.
  std::string problem;  // Why one of them cannot apply it. It is shown in `problems`.

  friend bool operator==(const ListingProgress&, const ListingProgress&) = default;
};

// The next leader of a namespace that had clients of listings waits so long for them.
inline constexpr Duration kListingClientsWait = seconds(10);

}  // namespace meseta
