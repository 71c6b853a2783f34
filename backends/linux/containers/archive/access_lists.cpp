#include "backends/linux/containers/archive/access_lists.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <endian.h>
#include <grp.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <pwd.h>

#include <cstdio>
#include <cstring>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The permission bits of each ACL entry, sorted by tag and then by id. The kernel requires this
// order.
using ListedRights = std::map<std::pair<std::uint16_t, std::uint32_t>, std::uint16_t>;

std::uint16_t kernel_tag_of(int tag) {
  switch (tag) {
    case ARCHIVE_ENTRY_ACL_USER_OBJ:
      return ACL_USER_OBJ;
    case ARCHIVE_ENTRY_ACL_USER:
      return ACL_USER;
    case ARCHIVE_ENTRY_ACL_GROUP_OBJ:
      return ACL_GROUP_OBJ;
    case ARCHIVE_ENTRY_ACL_GROUP:
      return ACL_GROUP;
    case ARCHIVE_ENTRY_ACL_MASK:
      return ACL_MASK;
    default:
      return ACL_OTHER;
  }
}

std::string stored_form_of(const ListedRights& rights) {
  const posix_acl_xattr_header header{htole32(POSIX_ACL_XATTR_VERSION)};
  std::string stored(sizeof header + rights.size() * sizeof(posix_acl_xattr_entry), '\0');
  std::memcpy(stored.data(), &header, sizeof header);
  std::size_t at = sizeof header;
  for (const auto& [who, what] : rights) {
    const posix_acl_xattr_entry one{htole16(who.first), htole16(what), htole32(who.second)};
    std::memcpy(stored.data() + at, &one, sizeof one);
    at += sizeof one;
  }
  return stored;
}

Result<void> add_access_list(archive_entry* from, int kind, const KnownNames& names,
                             TreeEntry& to) {
  const char* const attribute =
      kind == ARCHIVE_ENTRY_ACL_TYPE_ACCESS ? kAccessListName : kDefaultListName;
  if (archive_entry_acl_reset(from, kind) == 0 || to.attributes.contains(attribute)) return {};
  ListedRights rights;
  int type = 0;
  int allowed = 0;
  int tag = 0;
  int id = 0;
  const char* name = nullptr;
  while (archive_entry_acl_next(from, kind, &type, &allowed, &tag, &id, &name) == ARCHIVE_OK) {
    const bool is_named = tag == ARCHIVE_ENTRY_ACL_USER || tag == ARCHIVE_ENTRY_ACL_GROUP;
    std::uint32_t number = is_named ? static_cast<std::uint32_t>(id) : UINT32_MAX;
    const std::string who = is_named && name != nullptr ? name : "";
    // libarchive caps an id at INT32_MAX, so a larger id is parsed from the name field.
    if (id == INT32_MAX && !who.empty() && who.find_first_not_of("0123456789") == std::string::npos)
      number = static_cast<std::uint32_t>(std::strtoull(who.c_str(), nullptr, 10));
    if (is_named && id < 0) {
      const auto& known = tag == ARCHIVE_ENTRY_ACL_USER ? names.users : names.groups;
      const auto found = known.find(who);
      if (found == known.end() && !names.accepts_unknown) {
        return refuse_at(to.path,
                         "its ACL names '" + who + "', which the agent does not know; " +
                             "create the archive with tar --xattrs, which stores numeric ids");
      }
      number = found == known.end() ? 0 : found->second;
    }
    rights[{kernel_tag_of(tag), number}] = static_cast<std::uint16_t>(allowed & 7);
  }
  to.attributes[attribute] = stored_form_of(rights);
  return {};
}

}  // namespace

std::string access_list_text(std::string_view stored) {
  std::string text;
  posix_acl_xattr_entry one{};
  for (std::size_t at = sizeof(posix_acl_xattr_header); at + sizeof one <= stored.size();
       at += sizeof one) {
    std::memcpy(&one, stored.data() + at, sizeof one);
    const unsigned tag = le16toh(one.e_tag);
    const unsigned allowed = le16toh(one.e_perm);
    if (tag == ACL_USER_OBJ || tag == ACL_USER) text += "user:";
    if (tag == ACL_GROUP_OBJ || tag == ACL_GROUP) text += "group:";
    if (tag == ACL_MASK) text += "mask:";
    if (tag == ACL_OTHER) text += "other:";
    if (tag == ACL_USER || tag == ACL_GROUP) text += std::to_string(le32toh(one.e_id));
    text += {':', (allowed & ACL_READ) != 0 ? 'r' : '-', (allowed & ACL_WRITE) != 0 ? 'w' : '-',
             (allowed & ACL_EXECUTE) != 0 ? 'x' : '-', '\n'};
  }
  return text;
}

KnownNames KnownNames::of_this_machine() {
  KnownNames names;
  if (FILE* const file = std::fopen("/etc/passwd", "re")) {
    while (const passwd* const one = fgetpwent(file))
      names.users.emplace(one->pw_name, one->pw_uid);
    std::fclose(file);
  }
  if (FILE* const file = std::fopen("/etc/group", "re")) {
    while (const group* const one = fgetgrent(file))
      names.groups.emplace(one->gr_name, one->gr_gid);
    std::fclose(file);
  }
  return names;
}

Result<void> add_access_lists(archive_entry* from, const KnownNames& names, TreeEntry& to) {
  if ((archive_entry_acl_types(from) & ARCHIVE_ENTRY_ACL_TYPE_NFS4) != 0)
    return refuse_at(to.path, "an NFSv4 ACL cannot be stored; expected a POSIX ACL");
  TRY(add_access_list(from, ARCHIVE_ENTRY_ACL_TYPE_ACCESS, names, to));
  return add_access_list(from, ARCHIVE_ENTRY_ACL_TYPE_DEFAULT, names, to);
}

}  // namespace meseta
