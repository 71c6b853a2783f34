// SensitiveTexts are the variables and the words of commands into which values of env files have
// been inserted. They are known by their texts, because Docker's Compose rewrites the files that it
// merges.
#pragma once

#include <set>
#include <string>

namespace meseta::convert {

class SensitiveTexts {
 public:
  // `setting` is `NAME=value`.
  void add_variable(std::string setting);
  // Adds the words that `filled` has in place of the variables in `written`.
  void add_command(const std::string& written, const std::string& filled);

  [[nodiscard]] bool has_variable(const std::string& name, const std::string& value) const;
  [[nodiscard]] bool has_word_of(const std::string& command) const;

 private:
  std::set<std::string> settings_;
  std::set<std::string> words_;
};

}  // namespace meseta::convert
