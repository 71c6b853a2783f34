// The screen is a terminal on which one text replaces another, as in top(1).
//
// No mode of the terminal is changed, so there is nothing to restore when the program is killed.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// The text with `?` for all that a terminal would take as a command: control characters, changes of
// the writing direction, and bytes that are not UTF-8.
[[nodiscard]] std::string without_controls(std::string_view text);

// What to write to stdout, so that its terminal shows only the lines of `body` and of `footer`. If
// they do not fit, the last lines of `body` are replaced by their number.
[[nodiscard]] std::string redrawn_screen(const std::string& body, const std::string& footer);

}  // namespace meseta
