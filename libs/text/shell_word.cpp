#include "text/shell_word.hpp"

#include <boost/algorithm/string/replace.hpp>

namespace meseta {

std::string shell_word(const std::string& text) {
  constexpr const char* kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+,-./:=@_";
  if (!text.empty() && text.find_first_not_of(kPlain) == std::string::npos) return text;
  return "'" + boost::replace_all_copy(text, "'", "'\\''") + "'";
}

std::string shell_words(std::span<const std::string> texts) {
  std::string words;
  for (const std::string& text : texts) words += " " + shell_word(text);
  return words;
}

}  // namespace meseta
