// These functions visit and remove the files that a task has left in a folder. They assume that the
// task may be hostile.
//
// The tree can be deeper than the maximum path length or the limit on open files, and another task
// of the same user can move its folders during the visit. So only a few folders are open at a time,
// and `..` is followed only if it leads back to the folder from which the visit came. Otherwise the
// visit finds its way back from the root. Symbolic links are not followed, and mounted file systems
// are not entered.
#pragma once

#include <sys/stat.h>

#include <functional>
#include <string>

namespace meseta {

// The callbacks of visit_tree(). In each callback, `folder` is the descriptor of the folder that
// contains the file `name`.
struct TreeVisitor {
  std::function<void(int folder, const char* name, const struct stat& about)> found;
  // Called for a folder after everything below it has been visited.
  std::function<void(int folder, const char* name)> left = [](int, const char*) {};
  // Called instead of `found` and `left` for a folder that is on another device.
  std::function<void(int folder, const char* name)> mounted = [](int, const char*) {};
};

// Visits `root` and everything below it. The first call is `found` for `root`. If `root` is a
// folder, the last call is `left` for `root`.
void visit_tree(const std::string& root, const TreeVisitor& visitor);

// Removes the tree at `root`, except for the files for which `keeps` returns true and the folders
// that contain them. As far as this user is permitted, it overrides file modes and chattr(1)
// attributes, and detaches mounted file systems. Returns the `errno` of the first file that could
// not be removed, or 0.
int remove_tree(const std::string& root,
                const std::function<bool(const struct stat& about)>& keeps = nullptr);

// Calls `visit` with the path of each entry of `folder`. Memory use does not grow with the number
// of entries.
void for_each_entry(const std::string& folder,
                    const std::function<void(const std::string&)>& visit);

}  // namespace meseta
