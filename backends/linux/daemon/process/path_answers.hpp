// Path answers report to the leader what an agent's machine has at the host paths that a Compose
// service mounts: nothing, an empty folder, and so on. See services/path_question.hpp.
#pragma once

#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Registers the handler that answers the leader's path questions for all agents of this process.
void answer_path_questions(Reactor& reactor, SideMessages& side);

}  // namespace meseta
