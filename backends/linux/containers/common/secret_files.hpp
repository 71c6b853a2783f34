// SecretFiles are the secrets of one container that are files, in a folder on a tmpfs.
//
//     TMPFS/meseta-secrets-RANDOM/volume-N           a file or a folder that is mounted into the
//     container
//                                /login              Docker's configuration, for the pull
//                                /health_check       its variables, each ended by a zero
//                                /check              the same
//
//   1. Only the agent's user can enter the folder, so a file can be open to all users of its
//      container.
//   2. The plan names the folder before it is made.
//   3. The init removes it before it writes the status. If the init is killed, an agent does.
//
// Part of meseta-init: standard library only.
#pragma once

#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#include <string>
#include <vector>

namespace meseta {

inline constexpr const char* kSecretLogin = "login";

struct SecretFiles {
  struct File {
    std::string name;  // It can lead through folders.
    std::string content;
    mode_t mode = 0400;
  };
  std::string folder;  // Empty: there are no files.
  std::vector<File> files;
};

// Once the folder is gone, any user can put a link in its place.
inline void remove_secret_files(const std::string& folder, int above = AT_FDCWD) {
  if (folder.empty() || folder == "." || folder == "..") return;
  DIR* const files =
      fdopendir(openat(above, folder.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  if (files == nullptr) return;
  while (const dirent* const file = readdir(files)) {
    if (unlinkat(dirfd(files), file->d_name, 0) != 0)
      remove_secret_files(file->d_name, dirfd(files));
  }
  closedir(files);
  unlinkat(above, folder.c_str(), AT_REMOVEDIR);
}

}  // namespace meseta
