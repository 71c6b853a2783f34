#include "model/convert/compose_merge.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>

#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "model/convert/service_draft.hpp"
#include "text/text_encoding.hpp"

namespace meseta::convert {

namespace {

// The values that the files of a project give to the same key, in the order in which they apply.
using GivenValues = std::vector<const YamlNode*>;

// The entries of several YAML maps, grouped by key.
struct GivenEntries {
  struct Key {
    // The position of this key when all keys are ordered by their first appearance.
    std::size_t rank = 0;
    // The position of the key in the file, taken from the last map that has the key.
    TextPlace place;
    GivenValues values;
  };

  explicit GivenEntries(const GivenValues& maps) {
    for (const YamlNode* const map : maps) {
      for (const YamlEntry& entry : map->entries) {
        Key& key = keys.try_emplace(entry.key, Key{.rank = keys.size()}).first->second;
        key.place = entry.place;
        key.values.push_back(&entry.value);
      }
    }
  }

  [[nodiscard]] std::size_t rank_of(const YamlEntry& entry) const {
    return keys.contains(entry.key) ? keys.at(entry.key).rank : keys.size();
  }
  void sort(std::vector<YamlEntry>& entries) const {
    std::ranges::stable_sort(entries, {}, [&](const YamlEntry& entry) { return rank_of(entry); });
  }

  std::map<std::string, Key> keys;
};

// The level of a value in the tree of a Compose project. Only the values inside a resource, such as
// the keys of a service, are ever taken from one file as a whole.
enum class MergeLevel : std::uint8_t { Root, Services, Resources, Resource, Inner };

MergeLevel level_below(MergeLevel level, const std::string& key) {
  if (level == MergeLevel::Root && is_resource_key(key))
    return key == "services" ? MergeLevel::Services : MergeLevel::Resources;
  return level == MergeLevel::Services || level == MergeLevel::Resources ? MergeLevel::Resource
                                                                         : MergeLevel::Inner;
}

// Returns the strings by which a list item can be recognized after Compose has rewritten the item,
// such as the target path of a volume.
std::vector<std::string> item_identifiers(const YamlNode& item) {
  std::vector<std::string> marks;
  for (const char* const key : {"target", "path", "source"}) {
    if (const YamlNode* const value = item.find(key)) marks.push_back(value->text);
  }
  if (item.text.empty()) return marks;
  marks.push_back(item.text);
  for (const std::string& part : split_text(':', item.text.substr(0, item.text.find('='))))
    marks.push_back(part);
  return marks;
}

void move_to_place(YamlNode& node, TextPlace place) {
  node.place = place;
  for (YamlNode& item : node.items) move_to_place(item, place);
  for (YamlEntry& entry : node.entries) {
    entry.place = place;
    move_to_place(entry.value, place);
  }
}

void place_items(YamlNode& list, const GivenValues& given) {
  std::map<std::string, TextPlace> places;
  for (const YamlNode* const value : given) {
    for (const YamlEntry& entry : value->entries) places[entry.key] = entry.place;
    for (const YamlNode& item : value->items) {
      for (const std::string& mark : item_identifiers(item)) places[mark] = item.place;
    }
  }
  for (YamlNode& item : list.items) {
    const std::vector<std::string> marks = item_identifiers(item);
    const auto known = std::ranges::find_if(marks, [&](auto& one) { return places.contains(one); });
    move_to_place(item, known == marks.end() ? list.place : places.at(*known));
  }
}

// Returns `text` as a quoted string that Compose can read. Compose refuses invalid UTF-8, so
// invalid bytes are replaced. Unlike JSON, Compose treats U+0085, U+2028 and U+2029 as line breaks,
// so these characters are escaped.
std::string quoted_for_compose(std::string_view text) {
  std::string valid;
  for (std::size_t at = find_non_utf8(text); at != std::string_view::npos;
       at = find_non_utf8(text)) {
    valid.append(text.substr(0, at)).append("\xEF\xBF\xBD");
    text.remove_prefix(at + 1);
  }
  const std::string json = json_quoted(valid.append(text));
  using Escape = std::pair<std::string_view, std::string_view>;
  constexpr std::array<Escape, 3> kBreaks{
      {{"\xC2\x85", "\\N"}, {"\xE2\x80\xA8", "\\L"}, {"\xE2\x80\xA9", "\\P"}}};
  std::string quoted;
  for (std::string_view rest = json; !rest.empty();) {
    Escape next{rest.substr(0, 1), rest.substr(0, 1)};
    for (const Escape& one : kBreaks) {
      if (rest.starts_with(one.first)) next = one;
    }
    quoted += next.second;
    rest.remove_prefix(next.first.size());
  }
  return quoted;
}

class DocumentWalk {
 public:
  explicit DocumentWalk(const ComposeDocuments& documents) : documents_(documents) {}

  // Appends `node` to `out` as YAML in flow style. If `as_texts` is true, scalar values are always
  // quoted, so that Compose does not read them as numbers.
  void write(const YamlNode& node, bool as_texts, std::string& out) const {
    const MergeTag* const tag = documents_.tag_of(node);
    if (tag != nullptr) out += *tag == MergeTag::Reset ? "!reset " : "!override ";
    if (node.kind == YamlNode::Kind::Null) {
      out += "null";
    } else if (node.kind == YamlNode::Kind::Scalar) {
      out += is_plain(node) && !as_texts ? node.text : quoted_for_compose(node.text);
    } else {
      out += node.kind == YamlNode::Kind::List ? "[" : "{";
      for (const YamlNode& item : node.items) {
        write(item, false, out);
        out += ", ";
      }
      for (const YamlEntry& entry : node.entries) {
        out += json_quoted(entry.key) + ": ";
        write(entry.value, entry.value.entries.empty() ? as_texts : entry.key == "environment",
              out);
        out += ",\n ";
      }
      out += node.kind == YamlNode::Kind::List ? "]" : "}";
    }
  }

  void restore(YamlNode& merged, const GivenValues& given, MergeLevel level) const {
    merged.place = given.back()->place;
    if (!merged.items.empty()) place_items(merged, given);
    const GivenEntries entries(given);
    const bool all_are_maps = std::ranges::all_of(
        given, [](const YamlNode* one) { return one->items.empty() && one->text.empty(); });
    for (YamlEntry& entry : merged.entries) {
      const auto found = entries.keys.find(entry.key);
      entry.place = found == entries.keys.end() ? merged.place : found->second.place;
      if (found == entries.keys.end()) {
        move_to_place(entry.value, merged.place);
        continue;
      }
      const GivenValues values = values_at(found->second, entries, level);
      const MergeLevel below = level_below(level, entry.key);
      if (below == MergeLevel::Inner && all_are_maps && values.size() == 1 &&
          !has_tag(*values[0])) {
        entry.value = *values.front();
      } else {
        restore(entry.value, values, below);
      }
    }
    entries.sort(merged.entries);
  }

  [[nodiscard]] YamlNode last_values(const GivenValues& given, MergeLevel level) const {
    const YamlNode& last = *given.back();
    YamlNode node{.kind = last.kind, .place = last.place, .text = last.text, .quoted = last.quoted};
    for (const YamlNode& item : last.items) {
      if (!is_reset(item)) node.items.push_back(last_values({&item}, MergeLevel::Inner));
    }
    const GivenEntries entries(level == MergeLevel::Inner ? GivenValues{&last} : given);
    for (const auto& [name, key] : entries.keys) {
      if (is_reset(*key.values.back())) continue;
      node.kind = YamlNode::Kind::Map;
      node.entries.push_back(
          {name, key.place, last_values(values_at(key, entries, level), level_below(level, name))});
    }
    entries.sort(node.entries);
    return node;
  }

 private:
  static bool is_plain(const YamlNode& scalar) {
    const auto is_usual = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '+' || c == '-';
    };
    return !scalar.quoted && !scalar.text.empty() && !scalar.text.ends_with('-') &&
           std::ranges::all_of(scalar.text, is_usual);
  }

  [[nodiscard]] bool is_reset(const YamlNode& node) const {
    const MergeTag* const tag = documents_.tag_of(node);
    return tag != nullptr && *tag == MergeTag::Reset;
  }

  [[nodiscard]] bool has_tag(const YamlNode& node) const {
    return documents_.tag_of(node) != nullptr ||
           std::ranges::any_of(node.items, [&](const YamlNode& one) { return has_tag(one); }) ||
           std::ranges::any_of(node.entries, [&](const auto& one) { return has_tag(one.value); });
  }

  // Returns the values that the files give to `key`, in the order in which they apply. If `key` is
  // a service, the services that it extends come before its own definitions.
  [[nodiscard]] GivenValues values_at(const GivenEntries::Key& key, const GivenEntries& siblings,
                                      MergeLevel level) const {
    if (level != MergeLevel::Services || !documents_.needs_merging()) return key.values;
    GivenValues all(key.values.rbegin(), key.values.rend());
    std::set<const YamlNode*> known(all.begin(), all.end());
    for (std::size_t i = 0; i < all.size(); ++i) {
      const YamlNode* const extends = all[i]->find("extends");
      if (extends == nullptr) continue;
      const YamlNode* const name = extends->entries.empty() ? extends : extends->find("service");
      GivenValues bases;
      if (const YamlNode* const base = documents_.base_of(*all[i])) {
        bases = {base};
      } else if (name != nullptr && siblings.keys.contains(name->text)) {
        bases = siblings.keys.at(name->text).values;
      }
      std::copy_if(bases.rbegin(), bases.rend(), std::back_inserter(all),
                   [&](const YamlNode* base) { return known.insert(base).second; });
    }
    return {all.rbegin(), all.rend()};
  }

  const ComposeDocuments& documents_;
};

std::string with_file_names(std::string text, const ComposeDocuments& documents) {
  for (std::size_t i = 0; i < documents.all().size(); ++i) {
    const std::string part = ComposeDocuments::part_name(i);
    const std::string& name = documents.all()[i].name;
    for (std::size_t at = text.find(part); at != std::string::npos;
         at = text.find(part, at + name.size())) {
      text.replace(at, part.size(), name);
    }
  }
  return text;
}

}  // namespace

Result<std::optional<YamlNode>> merged_by_compose(const ComposeDocuments& documents,
                                                  const ForeignFile& file) {
  if (!file.merge) return std::nullopt;
  const DocumentWalk walk(documents);
  MergeRequest request;
  for (std::size_t i = 0; i < documents.all().size(); ++i) {
    walk.write(documents.all()[i].root, false, request.texts[ComposeDocuments::part_name(i)]);
    if (i < documents.chosen_count()) request.order.push_back(ComposeDocuments::part_name(i));
  }
  const auto text = file.merge(request);
  if (!text) {
    return refuse(file.name + ": Docker Compose cannot merge the files: " +
                  with_file_names(text.error().message, documents));
  }
  if (!*text) return std::nullopt;
  auto merged = parse_foreign_yaml(**text, {.file = "the merged files of " + file.name});
  TRY(merged);
  walk.restore(merged->root, documents.layers(), MergeLevel::Root);
  return std::move(merged->root);
}

YamlNode without_merging(const ComposeDocuments& documents) {
  return DocumentWalk(documents).last_values(documents.layers(), MergeLevel::Root);
}

}  // namespace meseta::convert
