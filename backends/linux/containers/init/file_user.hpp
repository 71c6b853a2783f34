// While a FileUser exists, files are opened and created with the permissions of the given user and
// group.
#pragma once

#include <sys/fsuid.h>
#include <unistd.h>

#include <cerrno>

namespace meseta::init {

class FileUser {
 public:
  FileUser(uid_t uid, gid_t gid) {
    setfsgid(gid);
    setfsuid(uid);
  }
  FileUser(const FileUser&) = delete;
  FileUser& operator=(const FileUser&) = delete;
  ~FileUser() {
    const int reason = errno;
    setfsuid(geteuid());
    setfsgid(getegid());
    errno = reason;
  }
};

}  // namespace meseta::init
