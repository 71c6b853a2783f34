// ComposeVariables are the values that Compose puts in place of `$NAME` and `${NAME:-default}`.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/convert/compose_sensitive.hpp"
#include "model/convert/foreign_value.hpp"
#include "text/file.hpp"

namespace meseta::convert {

class ComposeVariables {
 public:
  using Values = std::map<std::string, std::string>;

  // What an `env_file` of a service can refer to, beside the variables of the project.
  struct OfService {
    Values environment;  // These come before the earlier lines of the file,
    Values from_files;   // and those of the earlier files after them.
  };

  ComposeVariables(Values values, ForeignNotes& notes)
      : values_(std::move(values)), notes_(notes) {}

  // Returns the variables of an included project, in which these variables win. They must outlive
  // it.
  [[nodiscard]] ComposeVariables inner_scope();
  // The variables that there are already keep their values.
  void add(Values values) { values_.merge(values); }
  // Adds the variables of env files likewise. Among the files, a later one wins.
  [[nodiscard]] Result<void> add_files(const std::vector<std::string>& paths, FileReader& files);
  // Sets a variable that is from no env file.
  void set(const std::string& name, std::string value) {
    values_[name] = std::move(value);
    not_from_files_.insert(name);
  }
  // Says which variables are from the user's shell. All others count as those of env files.
  void set_shell(const Values& shell) {
    for (const auto& [name, value] : shell) not_from_files_.insert(name);
  }
  // Returns true if an env file has given the variable a value that is not empty.
  [[nodiscard]] bool is_from_file(const std::string& name);
  // Returns the nodes into which interpolate() has inserted such a value since the last call, each
  // with its text as it was written.
  [[nodiscard]] std::map<const YamlNode*, std::string> take_filled() {
    return std::exchange(filled_, {});
  }
  [[nodiscard]] SensitiveTexts& sensitive() { return outermost().sensitive_; }
  [[nodiscard]] const Values& values() const { return values_; }
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const;
  // Returns the value of the variable, and counts it towards the limit on all inserted values.
  [[nodiscard]] Result<std::string> insert(const std::string& name);

  // Replaces the variables in all values, but not in keys. `lines_before` has been added to the
  // lines of the file.
  [[nodiscard]] Result<void> interpolate(YamlNode& node, const Sources& sources,
                                         std::uint32_t lines_before = 0);
  // Reads lines `NAME=value`, as in `.env`. With `is_raw`, the values stay as they are written.
  [[nodiscard]] Result<Values> parse(std::string_view text, const std::string& path,
                                     const OfService* service = nullptr, bool is_raw = false);

 private:
  Result<std::string> expand(std::string_view text, int depth);
  Result<std::string> substitute(std::string_view term, int depth);
  Result<std::string> take_value(std::string_view& text);
  Result<void> take_line(std::string_view& text);
  Result<void> count_inserted(std::size_t bytes);
  ComposeVariables& outermost() { return outer_ == nullptr ? *this : outer_->outermost(); }

  Values values_;
  ForeignNotes& notes_;
  ComposeVariables* outer_ = nullptr;  // The variables of the project that includes this one.
  std::uint32_t line_ = 1;             // For notes.
  // These describe the env file that is being parsed, and are empty otherwise.
  std::string env_file_;
  Values earlier_;
  const OfService* service_ = nullptr;
  // True if a value of an env file has been inserted into the text that is being expanded.
  bool has_inserted_from_file_ = false;
  std::map<const YamlNode*, std::string> filled_;
  // These are kept in the outermost variables.
  std::set<std::string> not_from_files_;
  SensitiveTexts sensitive_;
  std::size_t inserted_bytes_ = 0;
  std::size_t parsed_bytes_ = 0;
};

}  // namespace meseta::convert
