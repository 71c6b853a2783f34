// This file lets Meseta stand in for the Mesos programs mesos-master, mesos-agent, mesos-slave and
// mesos-init-wrapper.
//
// Meseta acts as one of these programs if it is started under that program's name, or gets the name
// as its first argument. docs/mesos/migrating.md describes the programs.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "cli/flags/command.hpp"

namespace meseta::cli {

// Runs the Mesos program that the command line `words` names, and returns its exit status. `words`
// includes the program name. Returns nullopt if the command line names no Mesos program.
[[nodiscard]] std::optional<int> run_mesos_program(std::span<const std::string> words,
                                                   const Command& master, const Command& agent);

}  // namespace meseta::cli
