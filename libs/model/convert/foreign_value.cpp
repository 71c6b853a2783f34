#include "model/convert/foreign_value.hpp"

#include <algorithm>

namespace meseta::convert {

namespace {

constexpr std::size_t kShownKeyBytesMax = 100;
// A map with up to this many entries is searched linearly. A larger map gets an index.
constexpr std::size_t kSearchedEntriesMax = 32;

bool is_partly_read(const YamlNode& node, const ForeignNotes& notes) {
  return notes.read.contains(&node) ||
         std::any_of(node.items.begin(), node.items.end(),
                     [&](const YamlNode& item) { return is_partly_read(item, notes); }) ||
         std::any_of(node.entries.begin(), node.entries.end(),
                     [&](const YamlEntry& entry) { return is_partly_read(entry.value, notes); });
}

}  // namespace

ForeignValue ForeignValue::part(const YamlNode& node, const std::string& step,
                                std::uint32_t line) const {
  ForeignValue child(node, *notes_);
  child.path_ =
      path_ + step.substr(path_.empty() && step.starts_with('.') ? 1 : 0, kShownKeyBytesMax);
  child.line_ = line;
  return child;
}

ForeignValue ForeignValue::part(const YamlEntry& entry) const {
  ForeignValue child = part(entry.value, "." + entry.key, entry.place.line);
  child.key_ = entry.key;
  return child;
}

ForeignValue ForeignValue::operator[](const std::string& key) const {
  static const YamlNode kMissing;
  if (node_->entries.size() > kSearchedEntriesMax) {
    auto& index = notes_->indexes[node_];
    if (index.empty()) {
      for (const YamlEntry& entry : node_->entries) index.emplace(entry.key, &entry);
    }
    return index.contains(key) ? part(*index.at(key)) : part(kMissing, "." + key, line_);
  }
  for (const YamlEntry& entry : node_->entries) {
    if (entry.key == key) return part(entry);
  }
  return part(kMissing, "." + key, line_);
}

std::vector<ForeignValue> ForeignValue::items() const {
  std::vector<ForeignValue> all;
  all.reserve(node_->items.size());
  for (const YamlNode& item : node_->items) {
    all.push_back(part(item, "[" + std::to_string(all.size()) + "]", item.place.line));
  }
  return all;
}

std::vector<ForeignValue> ForeignValue::entries() const {
  std::vector<ForeignValue> all;
  all.reserve(node_->entries.size());
  for (const YamlEntry& entry : node_->entries) all.push_back(part(entry));
  return all;
}

std::string ForeignValue::text(const std::string& default_value) const {
  if (!is_text()) return default_value;
  skip();
  return peek();
}

std::vector<std::string> ForeignValue::texts() const {
  std::vector<std::string> all;
  for (const ForeignValue& item : items()) {
    if (item.is_text()) all.push_back(item.text());
  }
  return all;
}

bool ForeignValue::is(const std::string& text) const {
  skip_if(text);
  return peek() == text;
}

bool ForeignValue::is_true() const {
  return yaml_bool(peek()).value_or(false) ? is(peek()) : is("yes");
}

void ForeignValue::skip_if(const std::string& text) const {
  if (peek() == text) skip();
}

void ForeignValue::leave_out(const std::string& why) const {
  skip();
  note("left out: " + why);
}

void ForeignValue::reject(const std::string& why) const {
  if (given()) notes_->rejected.insert(node_);
  note("left out: " + why);
}

void ForeignValue::add_problem(const std::string& why) const {
  skip();
  notes_->problems.emplace_back(line_, path_.empty() ? why : path_ + ": " + why);
}

void ForeignValue::note(const std::string& what) const {
  notes_->lines.emplace_back(line_, path_.empty() ? what : path_ + ": " + what);
}

void ForeignValue::warn(const std::string& what) const {
  notes_->warnings.emplace_back(line_, path_ + ": " + what);
  if (given()) notes_->warnings_by_node.emplace(node_, what);
}

std::vector<std::string> ForeignValue::warnings() const {
  std::vector<std::string> all;
  const auto [first, last] = notes_->warnings_by_node.equal_range(node_);
  for (auto one = first; one != last; ++one) all.push_back(one->second);
  return all;
}

void ForeignValue::note_unread() const {
  if (is_empty() || !yaml_bool(peek()).value_or(true) || is_read() || key_.starts_with("x-"))
    return;
  if (!is_partly_read(*node_, *notes_)) return note("left out");
  for (const ForeignValue& item : items()) item.note_unread();
  for (const ForeignValue& entry : entries()) entry.note_unread();
}

}  // namespace meseta::convert
