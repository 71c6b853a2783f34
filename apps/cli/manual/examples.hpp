// The examples are the sample command lines that the help shows. They come from examples.txt.
#pragma once

#include <cstddef>
#include <string>

namespace meseta::cli {

// Returns the examples for `meseta help TOPIC` as shell lines, with a comment and a command for
// each example. Returns an empty string if the topic has no examples, as with a subcommand that
// another program has added.
[[nodiscard]] std::string examples_of(const std::string& topic, std::size_t indent);

// Returns the topic's examples under the heading "Examples:", for use in the help. Returns an empty
// string if there are none.
[[nodiscard]] std::string examples_help(const std::string& topic);

}  // namespace meseta::cli
