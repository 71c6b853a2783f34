#include "model/convert/compose_sensitive.hpp"

#include <algorithm>
#include <sstream>

namespace meseta::convert {

namespace {

// The result is the same before and after a shell has split the command.
std::set<std::string> unquoted_words(std::string command) {
  std::erase_if(command, [](char c) { return c == '"' || c == '\'' || c == '\\'; });
  std::set<std::string> words;
  std::istringstream text(command);
  for (std::string word; text >> word;) words.insert(word);
  return words;
}

}  // namespace

void SensitiveTexts::add_command(const std::string& written, const std::string& filled) {
  const std::set<std::string> plain = unquoted_words(written);
  for (const std::string& word : unquoted_words(filled)) {
    if (!plain.contains(word)) words_.insert(word);
  }
}

bool SensitiveTexts::has_word_of(const std::string& command) const {
  return std::ranges::any_of(unquoted_words(command),
                             [&](const std::string& word) { return words_.contains(word); });
}

}  // namespace meseta::convert
