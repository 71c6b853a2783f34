// CniCall is one run of a CNI plugin, with limits on its time and on its output.
//
// A plugin goes on when its agent is killed, and could take an address after the next agent's DEL.
// So each plugin inherits a lock of its container. The next call waits for that lock, and kills a
// plugin that keeps it for longer than the time limit.
#pragma once

#include <string>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct CniCall {
  std::string command;         // ADD, DEL or CHECK.
  std::string container;       // Its id.
  std::string namespace_path;  // Empty: the namespace is gone.
  std::string interface;
  std::string folders;  // Of the plugins, separated by colons.
  std::string lock;     // Path of the container's lock. Empty: no other plugin can be running.
  Duration timeout;

  // Returns the standard output of the plugin, when it has ended.
  [[nodiscard]] Result<std::string> run(const std::string& plugin, const std::string& input) const;
};

// The path of the plugin in the first of the folders that has it.
[[nodiscard]] Result<std::string> find_cni_plugin(const std::string& plugin,
                                                  const std::string& folders);

}  // namespace meseta
