// SecretFiles are the secrets that a container gets as files. They are stored in one folder on a
// tmpfs.
//
//     TMPFS/meseta-secrets-RANDOM/volume-N       a file or folder that the container mounts
//                                /login          the Docker configuration for pulling the image
//                                /health_check   the health check's variables, zero-terminated
//                                /check          the other check's variables, zero-terminated
//
//   1. Only the agent's user can enter the folder, so a file in it can safely be readable for all
//      users of the container.
//   2. The container's plan names the folder before the folder is created.
//   3. meseta-init removes the folder before it writes the container's status. If meseta-init is
//      killed, the agent removes the folder.
//
// This file is part of meseta-init, so it uses only the standard library.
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
    std::string name;  // The file's path relative to `folder`. It can contain subfolders.
    std::string content;
    mode_t mode = 0400;
  };
  std::string folder;  // The folder that holds the files, or empty if there are no files.
  std::vector<File> files;
};

// Removes `folder` and its contents without following symbolic links. This matters because any user
// can put a link at that path once the folder has been removed.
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
