// ComposeVariables holds the variables of a Compose project, and substitutes their values for
// `$NAME` and `${NAME:-default}`.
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

  // The variables that a service's `env_file` can refer to, in addition to the variables of the
  // project.
  struct ServiceScope {
    // The variables from the service's `environment`. They take precedence over the earlier lines
    // of the env file.
    Values environment;
    // The variables from the service's earlier env files. The earlier lines of the current file
    // take precedence over them.
    Values from_files;
  };

  ComposeVariables(Values values, ForeignNotes& notes)
      : values_(std::move(values)), notes_(notes) {}

  // Returns a new set of variables for an included project. The variables of this object take
  // precedence over those that are added to the result. This object must outlive the result.
  [[nodiscard]] ComposeVariables inner_scope();
  // Adds `values`. Variables that already exist keep their values.
  void add(Values values) { values_.merge(values); }
  // Adds the variables from the env files at `paths`. Variables that already exist keep their
  // values. If several files set a variable, the last file wins.
  [[nodiscard]] Result<void> add_files(const std::vector<std::string>& paths, FileReader& files);
  // Sets a variable whose value does not come from an env file.
  void set(const std::string& name, std::string value) {
    values_[name] = std::move(value);
    not_from_files_.insert(name);
  }
  // Records which variables come from the user's shell. All other variables, except those from
  // set(), are assumed to come from env files.
  void set_shell(const Values& shell) {
    for (const auto& [name, value] : shell) not_from_files_.insert(name);
  }
  // Returns true if the variable has a non-empty value that comes from an env file.
  [[nodiscard]] bool is_from_file(const std::string& name);
  // Returns the nodes into which interpolate() has inserted a value from an env file since the last
  // call. Each node is mapped to its text before the replacement.
  [[nodiscard]] std::map<const YamlNode*, std::string> take_interpolated() {
    return std::exchange(interpolated_, {});
  }
  [[nodiscard]] SensitiveTexts& sensitive() { return outermost().sensitive_; }
  [[nodiscard]] const Values& values() const { return values_; }
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const;
  // Returns the value of the variable, for the caller to insert into a file. Fails if the total
  // size of all inserted values exceeds its limit.
  [[nodiscard]] Result<std::string> insert(const std::string& name);

  // Replaces the variables in all values below `node`, but not in keys. `lines_before` is the
  // offset that was added to the file's line numbers, and error messages subtract it again.
  [[nodiscard]] Result<void> interpolate(YamlNode& node, const Sources& sources,
                                         std::uint32_t lines_before = 0);
  // Parses the text of an env file, which has lines of the form `NAME=value`, and returns its
  // variables. If `is_raw` is true, quotes and variables in the values are not interpreted.
  [[nodiscard]] Result<Values> parse(std::string_view text, const std::string& path,
                                     const ServiceScope* service = nullptr, bool is_raw = false);

 private:
  Result<std::string> expand(std::string_view text, int depth);
  Result<std::string> substitute(std::string_view term, int depth);
  Result<std::string> take_value(std::string_view& text);
  Result<void> take_line(std::string_view& text);
  Result<void> count_inserted(std::size_t bytes);
  ComposeVariables& outermost() { return outer_ == nullptr ? *this : outer_->outermost(); }

  Values values_;
  ForeignNotes& notes_;
  // The variables of the project that includes this project. Null for the main project.
  ComposeVariables* outer_ = nullptr;
  std::uint32_t line_ = 1;  // The line of the value that is being expanded, for use in notes.
  // The next three fields describe the env file that parse() is reading: its name, the variables
  // from its lines so far, and what its service provides. They are empty at other times.
  std::string env_file_;
  Values earlier_;
  const ServiceScope* service_ = nullptr;
  // True if a value from an env file has been inserted into the text that is being expanded.
  bool has_inserted_from_file_ = false;
  std::map<const YamlNode*, std::string> interpolated_;
  // The fields below are shared by all included projects, so they are only used in the outermost()
  // object.
  std::set<std::string> not_from_files_;
  SensitiveTexts sensitive_;
  std::size_t inserted_bytes_ = 0;
  std::size_t parsed_bytes_ = 0;
};

}  // namespace meseta::convert
