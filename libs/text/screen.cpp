#include "text/screen.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <boost/locale/utf.hpp>
#include <cstddef>
#include <sstream>
#include <vector>

namespace meseta {

namespace {

namespace utf = boost::locale::utf;

constexpr const char* kHomeAndErase = "\x1b[H\x1b[J";

bool is_plain_character(utf::code_point code) {
  const bool control = code < 0x20 || (0x7f <= code && code <= 0x9f);
  const bool direction = (0x2028 <= code && code <= 0x202e) || (0x2066 <= code && code <= 0x2069);
  return utf::is_valid_codepoint(code) && !control && !direction;
}

winsize screen_size() {
  winsize size{};
  if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 && size.ws_col > 0) {
    return size;
  }
  return {.ws_row = 24, .ws_col = 80, .ws_xpixel = 0, .ws_ypixel = 0};
}

std::vector<std::string> split_lines(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

}  // namespace

std::string without_controls(std::string_view text) {
  std::string shown;
  while (!text.empty()) {
    const char* next = text.data();
    const utf::code_point code = utf::utf_traits<char>::decode(next, text.data() + text.size());
    const auto bytes = static_cast<std::size_t>(next - text.data());
    shown += is_plain_character(code) ? text.substr(0, bytes) : "?";
    text.remove_prefix(bytes);
  }
  return shown;
}

std::string redrawn_screen(const std::string& body, const std::string& footer) {
  const winsize size = screen_size();
  // A long line wraps onto several rows. Its length in bytes is a safe estimate, because no
  // character takes more columns than it has bytes.
  const auto height = [&](const std::string& line) { return 1 + line.size() / size.ws_col; };
  // Two rows are reserved: one for the count of hidden lines, and one for the cursor.
  std::size_t used = 2;
  for (const std::string& line : split_lines(footer)) used += height(line);
  std::string screen = kHomeAndErase;
  std::size_t hidden = 0;
  for (const std::string& line : split_lines(body)) {
    used += height(line);
    if (used > size.ws_row) {
      ++hidden;
    } else {
      screen += line + "\n";
    }
  }
  if (hidden > 0) screen += "... and " + std::to_string(hidden) + " more\n";
  return screen + footer;
}

}  // namespace meseta
