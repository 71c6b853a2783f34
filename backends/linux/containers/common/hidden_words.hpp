// hide_words removes the words of a sensitive command from a message that may quote them.
#pragma once

#include <string>
#include <vector>

namespace meseta {

// Returns `text` with each of `words` replaced by `***`. Words of one or two characters are not
// replaced.
[[nodiscard]] inline std::string hide_words(std::string text,
                                            const std::vector<std::string>& words) {
  for (const std::string& word : words) {
    for (std::size_t at = 0; word.size() > 2 && (at = text.find(word, at)) != std::string::npos;
         at += 3)
      text.replace(at, word.size(), "***");
  }
  return text;
}

}  // namespace meseta
