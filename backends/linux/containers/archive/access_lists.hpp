// These functions convert POSIX access control lists (acl(5)). On a disk, a list is an extended
// attribute in the kernel's binary format. In a tar archive, it is text.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "backends/linux/containers/archive/tree_entry.hpp"

struct archive_entry;

namespace meseta {

// Converts an ACL from the kernel's binary format to text. Users and groups appear as numbers.
[[nodiscard]] std::string access_list_text(std::string_view stored);

// KnownNames maps user and group names to their numeric ids. It is needed because GNU tar writes
// only the name into an ACL if the user or group has a name.
struct KnownNames {
  std::map<std::string, std::uint32_t> users;
  std::map<std::string, std::uint32_t> groups;
  // If true, an unknown name is accepted and counts as root. Only a survey of an archive sets this.
  bool accepts_unknown = false;

  // Returns the users and groups in /etc/passwd and /etc/group.
  [[nodiscard]] static KnownNames of_this_machine();
};

// Adds the ACLs of the archive entry `from` to the extended attributes of `to`. An ACL that `to`
// already has as an attribute is left unchanged.
[[nodiscard]] Result<void> add_access_lists(archive_entry* from, const KnownNames& names,
                                            TreeEntry& to);

}  // namespace meseta
