// A ForeignValue is a value in another program's file, such as a Compose or Marathon file. It
// tracks whether the converter has read it.
//
// Every value that the converter does not read is reported to the user, including unknown keys and
// values of the wrong type.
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
  // A list of messages, each paired with the line of the file that it is about.
  using Lines = std::vector<std::pair<std::uint32_t, std::string>>;

  // The log that validates the edits of drafts in batches. If it is null, each edit is validated
  // separately.
  DraftLog* log = nullptr;
  // An index by key for each large YAML map. It is built when a key is first looked up in the map.
  std::map<const YamlNode*, std::map<std::string_view, const YamlEntry*>> indexes;

  // The nodes that the converter has read. Everything below such a node also counts as read.
  std::set<const YamlNode*> read;
  Lines lines;
  Lines problems;
  Lines warnings;
  // The texts of `warnings` without the path of the key, keyed by the node that each warning is
  // about.
  std::multimap<const YamlNode*, std::string> warnings_by_node;
  std::set<const YamlNode*> rejected;  // The values that could not be converted.
};

class ForeignValue {
 public:
  // `root` and `notes` must outlive this value and all values that are obtained from it.
  ForeignValue(const YamlNode& root, ForeignNotes& notes) : node_(&root), notes_(&notes) {}

  // Returns the value of `key` in this map. If the key is missing, given() is false for the result.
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

  // The following functions mark the value as read. is(), is_true() and skip_if() do so only if the
  // value matches.
  [[nodiscard]] std::string text(const std::string& default_value = "") const;
  [[nodiscard]] std::vector<std::string> texts() const;
  [[nodiscard]] bool is(const std::string& text) const;
  [[nodiscard]] bool is_true() const;
  void skip() const { notes_->read.insert(node_); }
  void skip_if(const std::string& text) const;
  void leave_out(const std::string& why) const;
  // Records that the converter tried to convert this value but had to leave it out, and adds a note
  // with the reason `why`.
  void reject(const std::string& why) const;
  // Records an obstacle: a problem with this value that keeps the converted file from working like
  // the original. `why` tells the user what to do.
  void add_problem(const std::string& why) const;
  // Returns the index of the most recently recorded obstacle in ForeignNotes::problems.
  [[nodiscard]] std::size_t last_problem() const { return notes_->problems.size() - 1; }

  void note(const std::string& what) const;
  // Records a warning, which is a note that is shown before the other notes. `what` is the rest of
  // a sentence whose subject is the key, such as "is not enforced".
  void warn(const std::string& what) const;
  [[nodiscard]] std::vector<std::string> warnings() const;
  // Adds a "left out" note for each value at or below this value that the converter did not read.
  // Values that are empty or false request nothing, so they get no note.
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
