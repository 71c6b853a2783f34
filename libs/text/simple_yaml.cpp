#include "text/simple_yaml.hpp"

#include <algorithm>
#include <cctype>

namespace meseta {

namespace {

// A recursive parser for the simple subset of YAML. Each read function returns false if it meets
// text outside that subset.
class SimpleYaml {
 public:
  explicit SimpleYaml(std::string_view text) : text_(text) {}

  bool read(YamlNode& root) {
    skip_blanks();
    return column() == 1 && read_block(root, 1) && at_ == text_.size();
  }

 private:
  // The maximum number of keys in a map. It is limited because each key is compared with all
  // earlier keys.
  static constexpr std::size_t kKeysMax = 200;
  static constexpr std::size_t kKeyBytesMax = 1000;

  [[nodiscard]] char peek(std::size_t ahead = 0) const {
    return at_ + ahead < text_.size() ? text_[at_ + ahead] : '\n';
  }
  // Returns the current column, counted from 1. Returns 0 at the end of the text, which closes all
  // open blocks.
  [[nodiscard]] std::uint32_t column() const {
    return at_ == text_.size() ? 0 : static_cast<std::uint32_t>(at_ - line_begin_ + 1);
  }
  [[nodiscard]] TextPlace place() const { return {.line = line_, .column = column()}; }
  [[nodiscard]] bool at_dash() const { return peek() == '-' && peek(1) == ' '; }

  // Skips spaces, newlines and comments. Returns true if it has passed the end of a line or reached
  // the end of the text.
  bool skip_blanks() {
    const std::uint32_t before = line_;
    for (bool in_comment = false; at_ < text_.size(); ++at_) {
      if (peek() == '\n') {
        ++line_;
        line_begin_ = at_ + 1;
        in_comment = false;
      } else if (peek() == '#' && (at_ == line_begin_ || text_[at_ - 1] == ' ')) {
        in_comment = true;
      } else if (in_comment ? is_control(peek()) : peek() != ' ') {
        return line_ != before;
      }
    }
    return true;
  }

  static bool is_control(char c) { return static_cast<unsigned char>(c) < ' '; }
  static bool is_letter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

  bool read_text(std::string& to) {
    const std::size_t begin = at_;
    if (peek() == '"') {
      for (++at_; peek() != '"'; ++at_) {
        if (peek() == '\\' || is_control(peek())) return false;
      }
      to = text_.substr(begin + 1, at_++ - begin - 1);
      return true;
    }
    if (!is_letter(peek(peek() == '-' ? 1 : 0))) return false;
    while (is_letter(peek()) || peek() == '-' || peek() == '_' || peek() == '.' || peek() == '/')
      ++at_;
    const std::string_view word = text_.substr(begin, at_ - begin);
    to = word;
    return word != "null" && word != "Null" && word != "NULL";
  }

  bool read_key(YamlNode& map) {
    ++nodes_;
    YamlEntry entry{.place = place()};
    if (!read_text(entry.key) || peek() != ':' || (peek(1) != ' ' && peek(1) != '\n')) return false;
    if (entry.key.size() > kKeyBytesMax || map.entries.size() == kKeysMax ||
        map.find(entry.key) != nullptr)
      return false;
    ++at_;
    map.entries.reserve(2);
    map.entries.push_back(std::move(entry));
    return true;
  }

  bool at_key() {
    const std::size_t begin = at_;
    std::string ignored;
    const bool found = read_text(ignored) && peek() == ':';
    at_ = begin;
    return found;
  }

  bool read_flow(YamlNode& node, std::size_t depth) {
    if (++nodes_ > kYamlNodesMax) return false;
    node.place = place();
    const bool is_list = peek() == '[';
    if (!is_list && peek() != '{') {
      node.kind = YamlNode::Kind::Scalar;
      node.quoted = peek() == '"';
      return read_text(node.text);
    }
    if (depth > kYamlDepthMax) return false;
    node.kind = is_list ? YamlNode::Kind::List : YamlNode::Kind::Map;
    const char closing = is_list ? ']' : '}';
    if (peek(1) == closing) ++at_;
    for (bool more = peek() != closing; more; more = peek() == ',') {
      ++at_;
      skip_blanks();
      if (!is_list && (!read_key(node) || skip_blanks())) return false;
      if (!read_flow(is_list ? node.items.emplace_back() : node.entries.back().value, depth + 1))
        return false;
    }
    if (peek() != closing) return false;
    ++at_;
    return true;
  }

  bool read_block(YamlNode& node, std::size_t depth) {
    if (depth > kYamlDepthMax) return false;
    ++nodes_;
    const bool is_list = at_dash();
    node.kind = is_list ? YamlNode::Kind::List : YamlNode::Kind::Map;
    node.place = place();
    while (column() == node.place.column) {
      if (is_list ? !at_dash() : !read_key(node)) return false;
      if (is_list) ++at_;
      YamlNode& value = is_list ? node.items.emplace_back() : node.entries.back().value;
      if (skip_blanks() || (is_list && at_key())) {
        if (column() <= node.place.column || !read_block(value, depth + 1)) return false;
      } else if (!read_flow(value, depth + 1) || !skip_blanks()) {
        return false;
      }
    }
    return column() < node.place.column;
  }

  std::string_view text_;
  std::size_t nodes_ = 0;
  std::size_t at_ = 0;
  std::size_t line_begin_ = 0;
  std::uint32_t line_ = 1;
};

}  // namespace

std::optional<YamlNode> parse_simple_yaml(std::string_view text) {
  YamlNode root;
  if (!SimpleYaml(text).read(root)) return std::nullopt;
  return root;
}

}  // namespace meseta
