// A ForeignValue is a part of another program's file, which knows whether it has been read.
//
// All that no converter reads is listed for the user, also unknown keys and values of a wrong type.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "text/yaml.hpp"

namespace meseta::convert {

class DraftLog;

struct ForeignNotes {
  using Lines = std::vector<std::pair<std::uint32_t, std::string>>;  // With those of the file.

  DraftLog* log = nullptr;  // Null: each value for a draft is judged by itself.
  // The entries of the large maps in which a key has been looked up.
  std::map<const YamlNode*, std::map<std::string_view, const YamlEntry*>> indexes;

  std::set<const YamlNode*> read;  // With all below them.
  Lines lines;
  Lines obstacles;
  Lines warnings;
  std::multimap<const YamlNode*, std::string> warned;  // The same warnings, without their keys.
  std::set<const YamlNode*> rejected;                  // The values that could not be converted.
};

class ForeignValue {
 public:
  // Both must outlive all values.
  ForeignValue(const YamlNode& root, ForeignNotes& notes) : node_(&root), notes_(&notes) {}

  // A key that is missing gives a value that is not given.
  [[nodiscard]] ForeignValue operator[](const std::string& key) const;
  [[nodiscard]] std::vector<ForeignValue> items() const;
  [[nodiscard]] std::vector<ForeignValue> entries() const;
  [[nodiscard]] const std::string& key() const { return key_; }
  [[nodiscard]] const std::string& path() const { return path_; }

  [[nodiscard]] bool given() const { return node_->kind != YamlNode::Kind::Null; }
  [[nodiscard]] bool is_text() const { return node_->kind == YamlNode::Kind::Scalar; }
  [[nodiscard]] bool is_empty() const {
    return peek().empty() && node_->items.empty() && node_->entries.empty();
  }
  [[nodiscard]] bool is_read() const { return notes_->read.contains(node_); }
  [[nodiscard]] bool is_rejected() const { return notes_->rejected.contains(node_); }
  [[nodiscard]] const std::string& peek() const { return node_->text; }
  [[nodiscard]] ForeignValue otherwise(const ForeignValue& other) const {
    return given() ? *this : other;
  }

  // These count as reading it. is() does only if it is true.
  [[nodiscard]] std::string text(const std::string& standard = "") const;
  [[nodiscard]] std::vector<std::string> texts() const;
  [[nodiscard]] bool is(const std::string& text) const;
  [[nodiscard]] bool is_true() const;
  void skip() const { notes_->read.insert(node_); }
  void skip_if(const std::string& text) const;
  void leave_out(const std::string& why) const;
  // Leaves out a value that the converter has tried to convert.
  void reject(const std::string& why) const;
  // The result will not work as the source does. `why` says what to do.
  void obstruct(const std::string& why) const;
  // Returns the index of the latest obstacle of the file.
  [[nodiscard]] std::size_t last_obstacle() const { return notes_->obstacles.size() - 1; }

  void note(const std::string& what) const;
  // A warning is a note that comes before the others. `what` continues a sentence about the key.
  void warn(const std::string& what) const;
  [[nodiscard]] std::vector<std::string> warnings() const;
  // Values that are empty or false ask for nothing.
  void note_unread() const;

  [[nodiscard]] DraftLog* log() const { return notes_->log; }

 private:
  [[nodiscard]] ForeignValue part(const YamlNode& node, const std::string& step,
                                  std::uint32_t line) const;
  [[nodiscard]] ForeignValue part(const YamlEntry& entry) const;

  const YamlNode* node_;
  ForeignNotes* notes_;
  std::string key_;
  std::string path_;
  std::uint32_t line_ = 1;
};

}  // namespace meseta::convert
