#include "model/convert/compose_sensitive.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

namespace meseta::convert {

namespace {

// Returns the words of `command` without quotes and backslashes, so that the result is the same
// before and after a shell has split the command.
std::set<std::string> unquoted_words(std::string command) {
  std::erase_if(command, [](char c) { return c == '"' || c == '\'' || c == '\\'; });
  std::set<std::string> words;
  std::istringstream text(command);
  for (std::string word; text >> word;) words.insert(word);
  return words;
}

// Returns `text` without its non-ASCII bytes. Texts are compared in this form, because merging
// Compose files changes bytes that are not valid UTF-8.
std::string ascii_part(std::string text) {
  std::erase_if(text, [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
  return text;
}

}  // namespace

void SensitiveTexts::add_variable(std::string setting) {
  settings_.insert(ascii_part(std::move(setting)));
}

void SensitiveTexts::add_command(const std::string& written, const std::string& filled) {
  const std::set<std::string> plain = unquoted_words(written);
  for (const std::string& word : unquoted_words(filled)) {
    if (!plain.contains(word)) words_.insert(ascii_part(word));
  }
}

bool SensitiveTexts::has_variable(const std::string& name, const std::string& value) const {
  return settings_.contains(ascii_part(name + "=" + value));
}

bool SensitiveTexts::has_word_of(const std::string& command) const {
  return std::ranges::any_of(unquoted_words(command), [&](const std::string& word) {
    return words_.contains(ascii_part(word));
  });
}

}  // namespace meseta::convert
