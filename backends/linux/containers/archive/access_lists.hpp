// Access lists (acl(5)) are attributes in a form of the kernel on a disk, and text in a tar.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "backends/linux/containers/archive/tree_entry.hpp"

struct archive_entry;

namespace meseta {

// With numbers for users and groups.
[[nodiscard]] std::string access_list_text(std::string_view stored);

// GNU tar writes only the name of a user or a group that has one.
struct KnownNames {
  std::map<std::string, std::uint32_t> users;
  std::map<std::string, std::uint32_t> groups;
  bool takes_any = false;  // An unknown name counts as root. This is only for a survey.

  [[nodiscard]] static KnownNames of_this_machine();  // From /etc/passwd and /etc/group.
};

// Adds the lists of `from` to the attributes of `to`, unless they are there already.
[[nodiscard]] Result<void> add_access_lists(archive_entry* from, const KnownNames& names,
                                            TreeEntry& to);

}  // namespace meseta
