// These functions redraw a terminal so that each new text replaces the previous text, as in top(1).
//
// No mode of the terminal is changed, so there is nothing to restore when the program is killed.
#pragma once

#include <string>
#include <string_view>

namespace meseta {

// Returns the text with `?` in place of everything that a terminal could interpret as a command:
// control characters, changes of the writing direction, and bytes that are not UTF-8.
[[nodiscard]] std::string without_controls(std::string_view text);

// Returns the bytes that clear the terminal of stdout and show `body` followed by `footer`. If the
// lines do not fit on the screen, the last lines of `body` are replaced by one line that says how
// many are hidden.
[[nodiscard]] std::string redrawn_screen(const std::string& body, const std::string& footer);

}  // namespace meseta
