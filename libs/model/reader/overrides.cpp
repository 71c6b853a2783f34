#include "model/reader/overrides.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/known_names.hpp"

namespace meseta {

namespace {

constexpr std::size_t kOverrideBytesMax = 65'536;

// Returns true if `name` matches `pattern`, in which `*` stands for any text.
bool name_matches(std::string_view pattern, std::string_view name) {
  return ::fnmatch(std::string(pattern).c_str(), std::string(name).c_str(), FNM_NOESCAPE) == 0;
}

// Applies one override to a YAML tree. Each step function removes the first part of the remaining
// path and returns the node that the part leads to, or null after an error.
class Override {
 public:
  Override(std::string_view path, std::int32_t index, Findings& findings, std::size_t& work_left)
      : rest_(path), findings_(findings), work_left_(work_left) {
    place_.override_index = index;
  }

  // Follows the remaining path from `node` and stores `value` at its end. Returns the number of
  // nodes that were set, which can be more than one with a wildcard.
  std::size_t set(YamlNode* node, const YamlNode& value) {
    do {
      if (++depth_ > kYamlDepthMax) {
        refuse("the path is too long; expected at most " + std::to_string(kYamlDepthMax) +
               " parts");
      }
      if (!spend(node->entries.size() + node->items.size())) return 0;
      if (node->kind != YamlNode::Kind::List) {
        node = value_of_key(*node);
      } else if (front().find('*') != std::string_view::npos) {
        return set_in_each(*node, value);
      } else {
        node = rest_.starts_with('[') ? item_by_index(*node) : item_by_name(*node);
      }
    } while (node != nullptr && !rest_.empty());
    if (node == nullptr || !spend(bytes_of(value))) return 0;
    *node = value;
    return 1;
  }

 private:
  YamlNode* refuse(const std::string& message) {
    findings_.refuse(place_, message);
    return nullptr;
  }

  // Subtracts `work` from the remaining work budget, and reports an error if the budget is
  // exceeded. Returns false if any error has been reported.
  bool spend(std::size_t work) {
    if (work > work_left_)
      refuse("the overrides make too many changes; expected these values in the file instead");
    work_left_ -= std::min(work, work_left_);
    return !findings_.any();
  }

  [[nodiscard]] std::string_view front() const {
    return rest_.substr(0, rest_.find_first_of(".["));
  }

  std::size_t set_in_each(YamlNode& list, const YamlNode& value) {
    const std::string_view pattern = front();
    rest_.remove_prefix(pattern.size());
    if (!take_separator()) return 0;
    std::size_t matched = 0;
    std::size_t changed = 0;
    for (YamlNode& item : list.items) {
      const YamlNode* const name = item.find("name");
      const std::size_t compared =
          rest_.size() + pattern.size() * (name == nullptr ? 1 : name->text.size() + 1);
      if (!spend(item.entries.size() + compared)) return 0;
      if (!name_matches(pattern, name == nullptr ? "" : name->text)) continue;
      ++matched;
      Override inner = *this;
      inner.creates_maps_ = false;
      if (rest_.empty() && spend(bytes_of(value))) item = value;
      changed += rest_.empty() ? 1 : inner.set(&item, value);
    }
    if (changed > 0 || !creates_maps_) return changed;
    refuse(matched == 0
               ? "no item matches " + quote_input(pattern) +
                     known_names(pattern, names(list), indices(list))
               : "no item that matches " + quote_input(pattern) + " has the parent path of " +
                     quote_input(rest_) + "; expected a path that exists in at least one item");
    return 0;
  }

  // Removes the dot before the next part of the path. Reports an error and returns false unless the
  // rest of the path is empty, begins with `[`, or begins with a dot that is followed by more text.
  bool take_separator() {
    if (rest_.empty() || rest_.starts_with('[')) return true;
    if (rest_.size() < 2 || rest_[0] != '.') {
      refuse("the path ends in " + quote_input(rest_) +
             "; expected a path such as cluster.name.count");
      return false;
    }
    rest_.remove_prefix(1);
    return true;
  }

  YamlNode* item_by_index(YamlNode& list) {
    const std::size_t end = rest_.find(']');
    const auto index =
        end == std::string_view::npos ? std::nullopt : read_number(rest_.substr(1, end - 1));
    if (!index || *index >= list.items.size()) {
      return refuse(quote_input(rest_.substr(0, end == std::string_view::npos ? end : end + 1)) +
                    " is not an item of the list; expected " + indices(list));
    }
    rest_.remove_prefix(end + 1);
    return take_separator() ? &list.items[*index] : nullptr;
  }

  YamlNode* item_by_name(YamlNode& list) {
    YamlNode* found = nullptr;
    std::size_t taken = 0;
    for (YamlNode& item : list.items) {
      const YamlNode* const name = item.find("name");
      if (!spend(item.entries.size())) return nullptr;
      if (name == nullptr || name->text.size() < taken || name->text.empty()) continue;
      if (!rest_.starts_with(name->text)) continue;
      const std::string_view after = rest_.substr(name->text.size());
      if (!after.empty() && after[0] != '.' && after[0] != '[') continue;
      found = &item;
      taken = name->text.size();
    }
    if (found == nullptr) {
      // If the list has only one item, the path need not name it.
      if (list.items.size() == 1) return &list.items[0];
      const std::string_view name = front();
      return refuse("there is no item " + quote_input(name) +
                    known_names(name, names(list), indices(list)));
    }
    rest_.remove_prefix(taken);
    return take_separator() ? found : nullptr;
  }

  YamlNode* value_of_key(YamlNode& node) {
    const std::string key(front());
    if (key.empty()) {
      return refuse("the path has an empty part before " + quote_input(rest_) +
                    "; expected a path such as cluster.name.count");
    }
    if (node.kind == YamlNode::Kind::Scalar) {
      return refuse(describe(node) + " has no keys; expected a path without " + quote_input(rest_));
    }
    rest_.remove_prefix(key.size());
    if (!take_separator()) return nullptr;
    if (node.kind == YamlNode::Kind::Null) {
      node.kind = YamlNode::Kind::Map;
      node.place = place_;
    }
    if (YamlNode* const value = node.find(key)) return value;
    if (!creates_maps_ && !rest_.empty()) return nullptr;
    node.entries.push_back({.key = key, .place = place_});
    node.entries.back().value.place = place_;
    return &node.entries.back().value;
  }

  static std::string indices(const YamlNode& list) {
    if (list.items.empty()) return "no index, as the list is empty";
    return "[0] to [" + std::to_string(list.items.size() - 1) + "]";
  }

  static std::vector<std::string> names(const YamlNode& list) {
    std::vector<std::string> names;
    for (const YamlNode& item : list.items) {
      if (const YamlNode* const name = item.find("name")) names.push_back(name->text);
    }
    return names;
  }

  std::string_view rest_;
  Findings& findings_;
  std::size_t& work_left_;
  std::size_t depth_ = 0;
  TextPlace place_;
  // True if missing maps on the path are created. False for the part of a path after a wildcard.
  bool creates_maps_ = true;
};

}  // namespace

Result<void> apply_overrides(YamlNode& root, const Sources& sources, std::size_t work_max) {
  Findings findings(sources);
  for (std::size_t i = 0; i < sources.overrides.size(); ++i) {
    const std::string_view text = sources.overrides[i];
    const auto index = static_cast<std::int32_t>(i);
    const std::size_t equals = text.find('=');
    if (text.size() > kOverrideBytesMax) {
      findings.refuse({.override_index = index}, "the override has " + std::to_string(text.size()) +
                                                     " bytes; expected at most " +
                                                     std::to_string(kOverrideBytesMax));
      break;
    }
    if (equals == 0 || equals == std::string_view::npos) {
      findings.refuse({.override_index = index},
                      std::string(equals == 0 ? "there is no path" : "there is no '='") +
                          "; expected PATH=VALUE, such as cluster.rack-a.count=20");
      break;
    }
    auto value = parse_override(text.substr(equals + 1), index, sources);
    TRY(value);
    Override(text.substr(0, equals), index, findings, work_max).set(&root, *value);
    if (findings.any()) break;
  }
  if (findings.any()) return std::unexpected(*findings.error());
  return {};
}

}  // namespace meseta
