#include "text/yaml.hpp"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <istream>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/base64.hpp"
#include "text/foreign_yaml.hpp"
#include "text/simple_yaml.hpp"
#include "text/text_encoding.hpp"
#include "text/yaml_stream.hpp"

namespace meseta {

namespace {

constexpr std::size_t kStreamDepthMax = 200;
// The simple parser is tried only for texts of at least this size. For smaller texts, yaml-cpp is
// fast enough.
constexpr std::size_t kSimpleBytesMin = 8192;
constexpr std::string_view kStandardTag = "tag:yaml.org,2002:";  // What `!!` stands for.

// Thrown by the tree builder to stop the parser. Caught in this file.
struct ParseError {
  TextPlace place;
  std::string message;
};

std::size_t depth_of(const YamlNode& node) {
  std::size_t below = 0;
  for (const YamlNode& item : node.items) below = std::max(below, depth_of(item));
  for (const YamlEntry& entry : node.entries) below = std::max(below, depth_of(entry.value));
  return node.kind == YamlNode::Kind::List || node.kind == YamlNode::Kind::Map ? below + 1 : 0;
}

// Gives a scalar the meaning of its standard tag. `type` is `str` for the tag `!!str`.
void apply_standard_tag(std::string_view type, YamlNode& node) {
  node.quoted = type == "str" || type == "binary";
  if (type == "null") node = {.place = node.place};
  if (type != "binary") return;
  auto bytes = from_base64(node.text);
  if (!bytes || find_non_utf8(*bytes) != std::string_view::npos)
    throw ParseError{node.place, "the value of !!binary is not text; expected UTF-8 in base64"};
  node.text = *std::move(bytes);
}

// Repairs the output of yaml-cpp for the escapes `\N` and `\_`, for which it gives only the second
// byte of the UTF-8 character.
std::string repair_escapes(std::string_view text) {
  std::string whole;
  for (auto at = find_non_utf8(text); at != std::string_view::npos; at = find_non_utf8(text)) {
    whole.append(text.substr(0, at)).append("\xC2").push_back(text[at]);
    text.remove_prefix(at + 1);
  }
  return whole.append(text);
}

// Builds the tree from the events of the parser, with a stack of open maps and lists.
class TreeBuilder final : public YAML::EventHandler {
 public:
  TreeBuilder(std::int32_t override_index, MergeTags* tags)
      : override_index_(override_index), tags_(tags) {}
  explicit TreeBuilder(const YamlSink& sink) : sink_(&sink), depth_max_(kStreamDepthMax) {}

  [[nodiscard]] YamlNode take() { return std::move(root_); }
  [[nodiscard]] std::size_t nodes() const { return nodes_; }
  [[nodiscard]] TextPlace last_place() const { return last_place_; }
  // Returns the innermost map or list that is still open, or null if there is none.
  [[nodiscard]] const YamlNode* unclosed() const {
    return stack_.empty() ? nullptr : &stack_.back().node;
  }

  void OnDocumentStart(const YAML::Mark& mark) override {
    // At a stray comma the parser makes no progress and reports empty documents forever. Stop if
    // two documents begin at the same position.
    if (sink_ != nullptr && std::exchange(document_at_, mark.pos) == mark.pos) {
      throw ParseError{place(mark), "unexpected character; expected a map such as 'key: value'"};
    }
    if (documents_++ > 0 && sink_ == nullptr)
      throw ParseError{place(mark), "a second YAML document begins here; expected one document"};
  }
  void OnDocumentEnd() override {
    if (sink_ != nullptr) send_to_sink(root_, root_);
    anchored_.clear();
  }

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    add(make(YamlNode::Kind::Null, mark, ""), anchor);
  }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    const auto found = anchored_.find(anchor);
    if (found == anchored_.end()) {
      throw ParseError{
          place(mark),
          "the alias is inside the value that it refers to; expected the alias after that value"};
    }
    check_depth(depth_of(found->second), place(mark));
    add(copy_of(found->second, place(mark)), 0);
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& value) override {
    // The parser marks plain scalars by the tag `?` and quoted ones by `!`.
    YamlNode node = make(YamlNode::Kind::Scalar, mark, tag == "!" ? "" : tag);
    node.text = tags_ == nullptr ? value : repair_escapes(value);
    node.quoted = tag == "!";
    if (tags_ != nullptr && tag.starts_with(kStandardTag))
      apply_standard_tag(std::string_view(tag).substr(kStandardTag.size()), node);
    add(std::move(node), anchor);
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(make(YamlNode::Kind::List, mark, tag), anchor);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    open(make(YamlNode::Kind::Map, mark, tag), anchor);
  }
  void OnMapEnd() override { close(); }

 private:
  struct Open {
    YamlNode node;
    // In a map, true if the last entry is complete, so the next node is a key.
    bool key_is_next = true;
    std::set<std::string> keys;
    YAML::anchor_t anchor = 0;
    bool merges = false;
  };

  TextPlace place(const YAML::Mark& mark) const {
    return {.line = static_cast<std::uint32_t>(mark.line + 1),
            .column = static_cast<std::uint32_t>(mark.column + 1),
            .override_index = override_index_};
  }

  YamlNode make(YamlNode::Kind kind, const YAML::Mark& mark, const std::string& tag) {
    last_place_ = place(mark);
    if (++nodes_ - nodes_sent_ > kYamlNodesMax) {
      throw ParseError{last_place_, "there are too many keys and values; expected at most " +
                                        std::to_string(kYamlNodesMax)};
    }
    if (tags_ != nullptr && (tag == "!reset" || tag == "!override")) {
      (*tags_)[{last_place_.line, last_place_.column}] =
          tag == "!reset" ? MergeTag::Reset : MergeTag::Override;
    } else if (!tag.empty() && tag != "?" && sink_ == nullptr &&
               (tags_ == nullptr || !tag.starts_with(kStandardTag))) {
      throw ParseError{place(mark), "YAML tags such as " + quote_input(tag) +
                                        " are not supported; expected only the value"};
    }
    YamlNode node;
    node.kind = kind;
    node.place = place(mark);
    return node;
  }

  void check_depth(std::size_t added, TextPlace at) const {
    if (stack_.size() + added <= depth_max_) return;
    throw ParseError{at, "maps and lists are nested too deeply; expected at most " +
                             std::to_string(depth_max_) + " levels"};
  }

  YamlNode copy_of(const YamlNode& node, TextPlace at) {
    copied_bytes_ += bytes_of(node);
    if (copied_bytes_ <= kYamlCopiedBytesMax) return node;
    throw ParseError{at, "the aliases expand to too much data; expected at most " +
                             std::to_string(kYamlCopiedBytesMax >> 20U) + " MB of copies"};
  }

  void open(YamlNode node, YAML::anchor_t anchor) {
    check_depth(1, node.place);
    check_no_key(node);
    stack_.push_back({.node = std::move(node), .anchor = anchor});
  }

  void close() {
    Open last = std::move(stack_.back());
    stack_.pop_back();
    if (last.merges) merge(last);
    add(std::move(last.node), last.anchor);
  }

  // Replaces the merge key `<<` with the entries of the maps that it names. The map's own keys take
  // precedence, and an earlier merged map takes precedence over a later one.
  static void merge(Open& map) {
    YamlNode value = std::move(*map.node.find("<<"));
    std::erase_if(map.node.entries, [](const YamlEntry& entry) { return entry.key == "<<"; });
    const bool many = value.kind == YamlNode::Kind::List;
    for (YamlNode& other : many ? std::span(value.items) : std::span(&value, 1)) {
      if (other.kind != YamlNode::Kind::Map) {
        throw ParseError{other.place, "'<<' merges " + describe(other) +
                                          "; expected a map, as in <<: *defaults"};
      }
      for (YamlEntry& entry : other.entries) {
        if (map.keys.insert(entry.key).second) map.node.entries.push_back(std::move(entry));
      }
    }
  }

  void send_to_sink(const YamlNode& node, const YamlNode& document) {
    nodes_sent_ = nodes_;
    if (const auto taken = (*sink_)(node, document); !taken)
      throw ParseError{node.place, taken.error().message};
  }

  [[nodiscard]] bool streams_open_list() const {
    if (sink_ == nullptr || stack_.size() > 2) return false;
    const std::vector<YamlEntry>& outer = stack_.front().node.entries;
    return stack_.size() == 1 || (!outer.empty() && outer.back().key == "items");
  }

  void add(YamlNode node, YAML::anchor_t anchor) {
    if (anchor != 0) anchored_[anchor] = copy_of(node, node.place);
    if (stack_.empty()) {
      root_ = std::move(node);
      return;
    }
    Open& parent = stack_.back();
    if (parent.node.kind == YamlNode::Kind::List) {
      if (streams_open_list()) return send_to_sink(node, stack_.front().node);
      parent.node.items.push_back(std::move(node));
    } else if (parent.key_is_next) {
      add_key(parent, std::move(node));
    } else {
      // A missing value gets the position of its key.
      if (node.kind == YamlNode::Kind::Null) node.place = parent.node.entries.back().place;
      parent.node.entries.back().value = std::move(node);
      parent.key_is_next = true;
    }
  }

  void add_key(Open& parent, YamlNode node) {
    check_no_key(node);
    if (!parent.keys.insert(node.text).second) {
      const auto first =
          std::find_if(parent.node.entries.begin(), parent.node.entries.end(),
                       [&](const YamlEntry& entry) { return entry.key == node.text; });
      // A stream may repeat keys, except at the top level of a document without `items`. There, a
      // repeated key means two documents without `---` between them, and the first would be lost.
      if (sink_ == nullptr || (stack_.size() == 1 && !parent.keys.contains("items"))) {
        throw ParseError{node.place,
                         "key " + quote_input(node.text) + " is given twice, first on line " +
                             std::to_string(first->place.line) + "; expected each key once"};
      }
      parent.node.entries.erase(first);
    }
    if (node.text == "<<" && !node.quoted) parent.merges = true;
    parent.node.entries.push_back({.key = std::move(node.text), .place = node.place});
    parent.key_is_next = false;
  }

  // Throws if a key is expected next and `node` is not a scalar.
  void check_no_key(const YamlNode& node) const {
    if (stack_.empty() || stack_.back().node.kind != YamlNode::Kind::Map) return;
    if (!stack_.back().key_is_next || node.kind == YamlNode::Kind::Scalar) return;
    throw ParseError{
        node.place,
        describe(node) + " is used as a key; expected a string (is a bracket missing?)"};
  }

  std::int32_t override_index_ = -1;
  // Receives the Compose tags. Null unless a ForeignYaml is being parsed.
  MergeTags* tags_ = nullptr;
  // Receives the nodes when a stream is read. If null, the text is parsed strictly, as one
  // document.
  const YamlSink* sink_ = nullptr;
  std::size_t depth_max_ = kYamlDepthMax;
  std::size_t nodes_ = 0;
  std::size_t nodes_sent_ = 0;
  TextPlace last_place_;
  int document_at_ = -1;
  int documents_ = 0;
  YamlNode root_;
  std::vector<Open> stack_;
  std::map<YAML::anchor_t, YamlNode> anchored_;
  std::size_t copied_bytes_ = 0;
};

TextPlace place_of(const YAML::Exception& error) {
  if (error.mark.line < 0) return {};
  return {.line = static_cast<std::uint32_t>(error.mark.line + 1),
          .column = static_cast<std::uint32_t>(error.mark.column + 1)};
}

// Returns the line and column of the byte at `offset`.
TextPlace place_at(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  const std::size_t line_begin = before.rfind('\n') + 1;  // In the first line, npos + 1 gives 0.
  const auto lines = std::count(before.begin(), before.end(), '\n');
  return {.line = static_cast<std::uint32_t>(lines + 1),
          .column = static_cast<std::uint32_t>(offset - line_begin + 1)};
}

// Looks for a mistake that cannot be seen in an editor: a tab in the indentation, or a no-break
// space. The parser reports such a mistake with various messages, either at its line or at the next
// line, so both lines are searched.
std::optional<ParseError> invisible_mistake(std::string_view text, std::uint32_t error_line) {
  constexpr std::string_view kNoBreakSpace = "\xC2\xA0";
  std::uint32_t line = 1;
  for (std::size_t begin = 0; begin < text.size() && line <= error_line; ++line) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view row = text.substr(begin, end - begin);
    const std::size_t first = row.find_first_not_of(" \t\r");
    const bool blank = first == std::string_view::npos || row[first] == '#';
    if (line + 1 >= error_line && !blank) {
      if (const std::size_t tab = row.find('\t'); tab < first) {
        return ParseError{place_at(text, begin + tab),
                          "a tab is used for indentation; expected spaces"};
      }
      if (const std::size_t space = row.find(kNoBreakSpace); space != std::string_view::npos) {
        return ParseError{place_at(text, begin + space),
                          "unexpected no-break space; expected an ordinary space"};
      }
    }
    begin = end + 1;
  }
  return std::nullopt;
}

// Converts a parser error into a message that describes the likely mistake. The parser's own
// messages only name rules of its grammar.
ParseError explain(const YAML::Exception& error, const YamlNode* unclosed, std::string_view text) {
  namespace messages = YAML::ErrorMsg;
  const TextPlace place = place_of(error);
  const auto is = [&](const char* message) { return error.msg == message; };
  if (unclosed != nullptr && (is(messages::END_OF_SEQ_FLOW) || is(messages::END_OF_MAP_FLOW))) {
    const char* const bracket = is(messages::END_OF_SEQ_FLOW) ? "']'" : "'}'";
    return {unclosed->place, describe(*unclosed) + " is not closed; expected " + bracket};
  }
  if (error.msg.starts_with(messages::UNKNOWN_ANCHOR) || is(messages::ALIAS_NOT_FOUND) ||
      is(messages::CHAR_IN_ALIAS)) {
    return {place,
            "the text begins with '*', but refers to no earlier '&name'; expected quotes around "
            "it, as in \"*/5 * * * *\""};
  }
  if (const auto mistake = invisible_mistake(text, place.line)) return *mistake;
  if (is(messages::END_OF_MAP) || is(messages::END_OF_SEQ)) {
    return {place,
            "wrong indentation; expected the same indentation as the other lines of its block"};
  }
  if (is(messages::MAP_VALUE)) {
    return {place, "unexpected ':'; expected quotes around the text, or different indentation"};
  }
  if (is(messages::EOF_IN_SCALAR))
    return {place, "the text ends inside a quoted string; expected a closing quote"};
  if (is(messages::UNKNOWN_TOKEN) && text.starts_with("```")) {
    return {place, "unexpected Markdown; expected a file without the lines that begin with ```"};
  }
  if (is(messages::UNKNOWN_TOKEN)) {
    return {place, "unexpected character; expected quotes around the text"};
  }
  return {place, "invalid YAML: " + error.msg + "; expected a map such as 'key: value'"};
}

// Feeds a TextStream to yaml-cpp, and limits how far the parser can read ahead without producing a
// node. The limit is needed because yaml-cpp buffers all text that could still turn out to be a
// key, such as a list in brackets, and uses over 100 bytes of memory for each byte of that text.
class StreamBuffer final : public std::streambuf {
 public:
  StreamBuffer(TextStream& text, const TreeBuilder& builder) : text_(text), builder_(builder) {}

 private:
  static constexpr std::size_t kPieceBytes = 64 << 10;
  static constexpr std::size_t kAheadBytesMax = 4 << 20;

  int_type underflow() override {
    if (text_.view().empty() && !text_.more()) return traits_type::eof();
    if (std::exchange(nodes_seen_, builder_.nodes()) != builder_.nodes()) ahead_ = 0;
    if (ahead_ >= kAheadBytesMax) {
      throw ParseError{
          builder_.last_place(),
          "the next value is larger than 4 MiB; expected a shorter text, or a map or list "
          "without brackets"};
    }
    piece_ = text_.view().substr(0, kPieceBytes);
    ahead_ += piece_.size();
    text_.consume(piece_.size());
    setg(piece_.data(), piece_.data(), piece_.data() + piece_.size());
    return traits_type::to_int_type(piece_.front());
  }

  TextStream& text_;
  const TreeBuilder& builder_;
  std::string piece_;
  std::size_t nodes_seen_ = 0;
  std::size_t ahead_ = 0;
};

Result<YamlNode> build_nodes(std::string_view text, std::int32_t override_index,
                             const Sources& sources, MergeTags* tags = nullptr) {
  const auto refuse_there = [&](TextPlace place, const std::string& message) {
    place.override_index = override_index;
    return refuse(sources.describe(place) + ": " + message);
  };
  if (text.size() > kYamlBytesMax) {
    return refuse_there({}, "the text has " + std::to_string(text.size()) +
                                " bytes; expected at most " + std::to_string(kYamlBytesMax));
  }
  if (const auto zero = text.find('\0'); zero != std::string_view::npos) {
    return refuse_there(place_at(text, zero),
                        "the text contains a null byte; expected readable text");
  }
  if (const auto byte = find_non_utf8(text); byte != std::string_view::npos) {
    return refuse_there(place_at(text, byte),
                        "the text is not encoded in UTF-8; expected a file that is saved as UTF-8");
  }
  if (override_index < 0 && text.size() >= kSimpleBytesMin) {
    if (auto root = parse_simple_yaml(text)) return *std::move(root);
  }
  TreeBuilder builder(override_index, tags);
  try {
    TextStream whole{std::string(text)};
    StreamBuffer buffer(whole, builder);
    std::istream stream(&buffer);
    YAML::Parser parser(stream);
    while (parser.HandleNextDocument(builder)) {
    }
    return builder.take();
  } catch (const ParseError& stop) {
    return refuse_there(stop.place, stop.message);
  } catch (const YAML::Exception& error) {
    const ParseError stop = explain(error, builder.unclosed(), text);
    return refuse_there(stop.place, stop.message);
  }
}

}  // namespace

Result<void> read_yaml_stream(TextStream& text, const Sources& sources, const YamlSink& sink) {
  const std::string head(text.view());
  TreeBuilder builder(sink);
  try {
    StreamBuffer buffer(text, builder);
    std::istream stream(&buffer);
    YAML::Parser parser(stream);
    while (parser.HandleNextDocument(builder)) {
    }
    return {};
  } catch (const ParseError& stop) {
    return refuse(sources.describe(stop.place) + ": " + stop.message);
  } catch (const YAML::Exception& error) {
    const ParseError stop = explain(error, builder.unclosed(), head);
    return refuse(sources.describe(stop.place) + ": " + stop.message);
  }
}

std::string Sources::describe(TextPlace place) const {
  if (place.overridden()) {
    return "--set " + overrides[static_cast<std::size_t>(place.override_index)];
  }
  return file + ":" + std::to_string(place.line) + ":" + std::to_string(place.column);
}

const YamlNode* YamlNode::find(std::string_view key) const {
  for (const YamlEntry& entry : entries) {
    if (entry.key == key) return &entry.value;
  }
  return nullptr;
}

YamlNode* YamlNode::find(std::string_view key) {
  return const_cast<YamlNode*>(std::as_const(*this).find(key));
}

std::size_t bytes_of(const YamlNode& node) {
  constexpr std::size_t kNodeBytes = 128;
  std::size_t bytes = kNodeBytes + node.text.size();
  for (const YamlNode& item : node.items) bytes += bytes_of(item);
  for (const YamlEntry& entry : node.entries) bytes += entry.key.size() + bytes_of(entry.value);
  return bytes;
}

std::string describe(const YamlNode& node) {
  switch (node.kind) {
    case YamlNode::Kind::Null:
      return "empty";
    case YamlNode::Kind::Scalar:
      return quote_input(node.text);
    case YamlNode::Kind::List:
      return "a list";
    case YamlNode::Kind::Map:
      return "a map";
  }
  return {};
}

std::optional<bool> yaml_bool(std::string_view text) {
  if (text == "true" || text == "True" || text == "TRUE") return true;
  if (text == "false" || text == "False" || text == "FALSE") return false;
  return std::nullopt;
}

Result<YamlNode> parse_yaml(std::string_view text, const Sources& sources) {
  return build_nodes(text, -1, sources);
}

Result<ForeignYaml> parse_foreign_yaml(std::string_view text, const Sources& sources) {
  MergeTags tags;
  auto root = build_nodes(text, -1, sources, &tags);
  TRY(root);
  return ForeignYaml{*std::move(root), std::move(tags)};
}

Result<YamlNode> parse_override(std::string_view value, std::int32_t index,
                                const Sources& sources) {
  if (!value.empty() && std::string_view("[{\"'").find(value[0]) != std::string_view::npos) {
    return build_nodes(value, index, sources);
  }
  YamlNode node;
  node.kind = value.empty() ? YamlNode::Kind::Null : YamlNode::Kind::Scalar;
  node.place.override_index = index;
  node.text = value;
  return node;
}

}  // namespace meseta
