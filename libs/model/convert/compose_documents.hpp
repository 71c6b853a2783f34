// ComposeDocuments holds the files of one Compose project, each parsed separately: the first file,
// its override files, and the files that `include` and `extends` refer to.
//
// Compose replaces the variables in each file before it merges the files, and an included project
// has its own variables. This class does all of that work, so that Docker Compose only has to
// merge. After interpolate_all(), the following holds:
//
// 1. All variables in the documents have been replaced.
// 2. All relative paths are relative to the folder of the project.
// 3. `include` and `extends` refer only to other documents, by their part_name().
// 4. Each document has its own range of line numbers, so a line number also identifies the file.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"
#include "text/foreign_yaml.hpp"

namespace meseta::convert {

// Returns true if `key` is a top-level Compose key that defines resources, such as `services` or
// `volumes`. An included project contributes only these keys to the project that includes it.
[[nodiscard]] bool is_resource_key(const std::string& key);

struct ComposeDocument {
  std::string name;  // The name of the file, as notes and error messages show it.
  std::uint32_t lines_before = 0;
  YamlNode root;
  // The absolute path of the folder that the paths in the file were originally relative to.
  std::string folder;
  // The outline (see outline_of()) of the file, computed before its variables were replaced.
  std::string outline;
};

class ComposeDocuments {
 public:
  explicit ComposeDocuments(const ForeignFile& file) : file_(file) {}

  // add_first() adds the main Compose file, and add_override() adds a file that overrides it. Call
  // add_first() before add_override().
  void add_first(ForeignYaml yaml);
  [[nodiscard]] Result<void> add_override(const std::string& path);
  // Replaces the variables in all documents. Unless `file.alone` is set, also reads all files that
  // `include` and `extends` refer to.
  [[nodiscard]] Result<void> interpolate_all(ComposeVariables& variables);

  [[nodiscard]] const std::deque<ComposeDocument>& all() const { return all_; }
  // Returns the number of documents that the user chose: the main file and its override files. They
  // are at the front of all().
  [[nodiscard]] std::size_t chosen_count() const { return chosen_count_; }
  // Returns the root nodes of the documents that contribute to the project. Each root comes after
  // the roots of the documents that it includes or overrides.
  [[nodiscard]] const std::vector<const YamlNode*>& layers() const { return layers_; }
  // Returns the service that `service` extends, if that base service is defined in a file that was
  // read for `extends`. Otherwise returns null.
  [[nodiscard]] const YamlNode* base_of(const YamlNode& service) const;
  [[nodiscard]] const MergeTag* tag_of(const YamlNode& node) const;
  // Returns true if the project has several files or uses `extends`, so that Docker Compose must
  // merge it.
  [[nodiscard]] bool needs_merging() const { return all_.size() > 1 || has_extends_; }
  // Returns the outline of the project: a hash that identifies it (see outline_of()). The hash
  // ignores the override files, so adding an override file does not make it a different project.
  [[nodiscard]] const std::string& outline() const { return outline_; }
  [[nodiscard]] const std::string& texts() const { return texts_; }

  [[nodiscard]] static std::string part_name(std::size_t index);

 private:
  // The state for reading one project, which is either the main project or an included project.
  struct Scope {
    ComposeVariables& variables;
    // The paths of the files in the chain of `include` that led to this project, for detecting
    // cycles.
    std::vector<std::string> includers;
    // The index in `all_` of each file that was read for `extends`, keyed by the file's path.
    std::map<std::string, std::size_t> bases = {};
  };

  void add(std::string name, const std::string& text, ForeignYaml yaml, std::string folder);
  Result<std::size_t> read(const std::string& path, const std::string& folder);
  Result<void> prepare(ComposeDocument& document, ComposeVariables& variables);
  Result<void> add_layer(std::size_t index, Scope& scope);
  Result<void> include(YamlNode& item, const ComposeDocument& from, const Scope& outer);
  Result<void> link_bases(YamlNode& service, std::size_t index, Scope& scope);
  [[nodiscard]] Result<std::string> path_at(const YamlNode& name,
                                            const ComposeDocument& from) const;

  const ForeignFile& file_;
  std::deque<ComposeDocument> all_;
  std::vector<const YamlNode*> layers_;
  // Maps a service that has `extends` to the service that it extends.
  std::map<const YamlNode*, const YamlNode*> bases_;
  MergeTags tags_;
  ComposeVariables* main_variables_ = nullptr;
  std::size_t chosen_count_ = 0;
  std::size_t tree_bytes_ = 0;
  std::uint32_t lines_ = 0;
  bool has_extends_ = false;
  std::string outline_;
  std::string texts_;  // The texts of all files, concatenated.
};

}  // namespace meseta::convert
