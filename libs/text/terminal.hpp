// Terminal describes the terminal that the program writes to, if there is one.
#pragma once

#include <cstddef>

namespace meseta {

struct Terminal {
  bool out = false;        // Whether stdout is a terminal.
  bool err = false;        // Whether stderr is a terminal.
  bool utf8 = false;       // Whether the locale uses UTF-8.
  std::size_t width = 80;  // The width in characters, or 80 without a terminal.
};

Terminal terminal();

}  // namespace meseta
