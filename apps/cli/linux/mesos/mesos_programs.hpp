// The Mesos programs are mesos-master, mesos-agent, mesos-slave and mesos-init-wrapper.
//
// Meseta acts as one of them if it is started by that name, or has the name as its first argument.
// docs/mesos/migrating.md describes them.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// `words`: the whole command line. Returns the exit status, or none if it names no such program.
[[nodiscard]] std::optional<int> run_mesos_program(std::span<const std::string> words,
                                                   const Command& master, const Command& agent);

}  // namespace meseta::cli
