// SensitiveTexts records the environment variables and the words of commands that contain values
// from env files. It identifies them by their text instead of their position, because Docker
// Compose rewrites the files that it merges.
#pragma once

#include <set>
#include <string>

namespace meseta::convert {

class SensitiveTexts {
 public:
  // Records a variable as sensitive. `setting` has the form `NAME=value`.
  void add_variable(std::string setting);
  // Records the words of a command that come from variables. `written` is the command before its
  // variables were replaced, and `filled` is the command afterwards.
  void add_command(const std::string& written, const std::string& filled);

  [[nodiscard]] bool has_variable(const std::string& name, const std::string& value) const;
  [[nodiscard]] bool has_word_of(const std::string& command) const;

 private:
  std::set<std::string> settings_;
  std::set<std::string> words_;
};

}  // namespace meseta::convert
