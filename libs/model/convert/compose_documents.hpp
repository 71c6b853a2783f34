// ComposeDocuments are the files of one Compose project, each read by itself: the first file, its
// overrides, and the files that `include` and `extends` name.
//
// Compose replaces the variables of each file before it merges them, and an included project has
// variables of its own. So all of that is done here, and Docker's Compose has only to merge:
//
// 1. No document has a variable any more.
// 2. All relative paths begin at the folder of the project.
// 3. `include` and `extends` name other documents by part_name(), and nothing else.
// 4. No two documents have the same numbers of lines, so that a line also tells its file.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"
#include "text/foreign_yaml.hpp"

namespace meseta::convert {

// The keys of a Compose file that an included project passes on.
[[nodiscard]] bool names_resources(const std::string& key);

struct ComposeDocument {
  std::string name;  // For notes and errors.
  std::uint32_t lines_before = 0;
  YamlNode root;
  std::string folder;   // Absolute. The relative paths in the file began there.
  std::string outline;  // Of the file as it was written.
};

class ComposeDocuments {
 public:
  explicit ComposeDocuments(const ForeignFile& file) : file_(file) {}

  // These add the files that the user has chosen. The first one must be added first.
  void add_first(ForeignYaml yaml);
  [[nodiscard]] Result<void> add_override(const std::string& path);
  // Replaces the variables, and reads all files that the documents name, unless `file.alone` is
  // set.
  [[nodiscard]] Result<void> complete(ComposeVariables& variables);

  [[nodiscard]] const std::deque<ComposeDocument>& all() const { return all_; }
  // The number of documents, at the front of all(), that the user has chosen.
  [[nodiscard]] std::size_t chosen() const { return chosen_; }
  // The roots that add to the project, each after those that it includes or overrides.
  [[nodiscard]] const std::vector<const YamlNode*>& layers() const { return layers_; }
  // Returns the service that this one extends if that is in no layer, or else null.
  [[nodiscard]] const YamlNode* base_of(const YamlNode& service) const;
  [[nodiscard]] const MergeTag* tag_of(const YamlNode& node) const;
  // Returns true if the project is more than the first file as it stands.
  [[nodiscard]] bool needs_merging() const { return all_.size() > 1 || has_extends_; }
  // Does not depend on the overrides, so that a project stays the same when it gets one.
  [[nodiscard]] const std::string& outline() const { return outline_; }
  [[nodiscard]] const std::string& texts() const { return texts_; }

  [[nodiscard]] static std::string part_name(std::size_t index);

 private:
  // The main project or an included one.
  struct Scope {
    ComposeVariables& variables;
    std::vector<std::string> includers;             // The paths of the files that have led here.
    std::map<std::string, std::size_t> bases = {};  // The documents for `extends`, by path.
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
  std::map<const YamlNode*, const YamlNode*> bases_;  // By the service that extends.
  MergeTags tags_;
  ComposeVariables* main_variables_ = nullptr;
  std::size_t chosen_ = 0;
  std::size_t tree_bytes_ = 0;
  std::uint32_t lines_ = 0;
  bool has_extends_ = false;
  std::string outline_;
  std::string texts_;  // All files, one after the other.
};

}  // namespace meseta::convert
