// The path answers tell the leader what the machine of an agent has at the paths that a Compose
// service mounts. See services/path_question.hpp.
#pragma once

#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Answers the questions to all agents of this process from now on.
void answer_path_questions(Reactor& reactor, SideMessages& side);

}  // namespace meseta
