#include "backends/linux/io/os/access_list.hpp"

#include <fcntl.h>
#include <sys/acl.h>

#include <memory>
#include <type_traits>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

namespace {

template <class Pointer>
using AclOwner = std::unique_ptr<std::remove_pointer_t<Pointer>, decltype(&acl_free)>;

// Opens `folder` unless it is a symbolic link. The libacl functions that take a path are avoided,
// because they would follow a link.
Descriptor open_unless_link(const std::string& folder) {
  return Descriptor(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
}

}  // namespace

void allow_traversal(const std::string& folder, unsigned uid) {
  std::set<unsigned> users = users_with_traversal(folder);
  if (!users.insert(uid).second) return;
  std::string text = "user::rwx,group::---,mask::--x,other::---";
  for (const unsigned user : users) text += ",user:" + std::to_string(user) + ":--x";
  const AclOwner<acl_t> list(acl_from_text(text.c_str()), acl_free);
  if (list) acl_set_fd(open_unless_link(folder).get(), list.get());
}

std::set<unsigned> users_with_traversal(const std::string& folder) {
  std::set<unsigned> users;
  const AclOwner<acl_t> list(acl_get_fd(open_unless_link(folder).get()), acl_free);
  acl_entry_t entry = nullptr;
  for (int at = ACL_FIRST_ENTRY; list && acl_get_entry(list.get(), at, &entry) == 1;
       at = ACL_NEXT_ENTRY) {
    acl_tag_t tag = ACL_UNDEFINED_TAG;
    if (acl_get_tag_type(entry, &tag) != 0 || tag != ACL_USER) continue;
    const AclOwner<uid_t*> user(static_cast<uid_t*>(acl_get_qualifier(entry)), acl_free);
    if (user) users.insert(*user);
  }
  return users;
}

}  // namespace meseta
