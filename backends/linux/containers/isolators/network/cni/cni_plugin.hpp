// A CniCall is one run of a CNI plugin, with limits on its time and on the size of its output.
//
// A plugin keeps running when its agent is killed, and could allocate an address after the
// restarted agent has run DEL. To prevent that, each plugin inherits a lock that belongs to its
// container. The next call waits for this lock, and kills a plugin that holds it for longer than
// the time limit.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct CniCall {
  std::string command;    // The CNI command: ADD, DEL or CHECK.
  std::string container;  // The id of the container.
  // The path of the container's network namespace, or empty if the namespace has been removed.
  std::string namespace_path;
  std::string interface;
  std::string folders;  // The folders that contain the plugins, separated by colons.
  // The path of the container's lock file. It is empty if no other plugin can be running, so that
  // no lock is needed.
  std::string lock;
  Duration timeout;

  // Runs `plugin` with `input` on its standard input, waits for it to exit, and returns its
  // standard output.
  [[nodiscard]] Result<std::string> run(const std::string& plugin, const std::string& input) const;
};

// Returns the path of `plugin` in the first of the colon-separated `folders` that contains it.
[[nodiscard]] Result<std::string> find_cni_plugin(const std::string& plugin,
                                                  const std::string& folders);

}  // namespace meseta
