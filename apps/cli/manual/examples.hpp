// The examples are the command lines that help shows. They are written in examples.txt.
#pragma once

#include <cstddef>
#include <string>

namespace meseta::cli {

// Lines for a shell: a comment and a command for each example. `topic` is what follows `meseta
// help`. Empty: it has no examples, like a subcommand that another program has added.
[[nodiscard]] std::string examples_of(const std::string& topic, std::size_t indent);

// The same below a heading, as a part of help.
[[nodiscard]] std::string examples_help(const std::string& topic);

}  // namespace meseta::cli
