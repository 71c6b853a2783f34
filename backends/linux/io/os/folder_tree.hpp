// A folder tree is all that a task has left in a folder. It can be hostile.
//
// It can be deeper than the longest path or the limit of open files, and another task of the same
// user can move its folders during the visit. So only a few folders are open at a time, and `..` is
// followed only if it leads back to where the visit came from; otherwise the visit starts again at
// the root. Links are not followed, and mounted file systems are not entered.
#pragma once

#include <sys/stat.h>

#include <functional>
#include <string>

namespace meseta {

// `folder` is the descriptor of the folder that contains the file `name`.
struct TreeVisitor {
  std::function<void(int folder, const char* name, const struct stat& about)> found;
  // Called for a folder, after all files below it.
  std::function<void(int folder, const char* name)> left = [](int, const char*) {};
  // Called instead of both for a folder that is on another device.
  std::function<void(int folder, const char* name)> mounted = [](int, const char*) {};
};

// `root` is found first and left last.
void visit_tree(const std::string& root, const TreeVisitor& visitor);

// Removes all but the files that `keeps` accepts and the folders above them. It overrides modes and
// the attributes of chattr(1), and detaches mounted file systems, as far as this user may.
// Returns the `errno` of the first file that could not be removed, or 0.
int remove_tree(const std::string& root,
                const std::function<bool(const struct stat& about)>& keeps = nullptr);

// Calls `visit` with the path of each entry of a folder. It needs no memory for each of them.
void for_each_entry(const std::string& folder,
                    const std::function<void(const std::string&)>& visit);

}  // namespace meseta
