// The keeper of a nested container lets the container outlive its agent.
//
//     meseta-init nested-kept FOLDER INIT OWNER TERMINAL FILE NAME ARGUMENT...
//
//     agent --starts--> keeper --forks--> `meseta-init nested INIT ...` --forks--> program
//
// The child treats the keeper as its agent. The keeper passes SIGTERM and SIGQUIT on to the child,
// and sends it SIGQUIT when INIT ends. For later agents the keeper writes the files `lock`, `pid`
// and `status` of init_protocol.hpp into FOLDER.
#pragma once

namespace meseta::init {

// `arguments`: from FOLDER on. Returns only in the child. The keeper ends as the child does.
void keep_nested(char** arguments);

}  // namespace meseta::init
