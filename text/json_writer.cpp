#include "text/json_writer.hpp"

#include <algorithm>

#include "engine/base/check.hpp"
#include "engine/base/utf8.hpp"
#include "text/numbers.hpp"

namespace meseta {

void JsonWriter::next() {
  if (after_key_) {
    after_key_ = false;
    return;
  }
  if (levels_.empty()) return;
  Level& level = levels_.back();
  if (!level.empty) text_ += ',';
  if (level.flat) {
    if (!level.empty) text_ += ' ';
  } else {
    text_ += '\n';
    text_.append(2 * levels_.size(), ' ');
  }
  level.empty = false;
}

JsonWriter& JsonWriter::key(std::string_view name) {
  CHECK(!after_key_ && !levels_.empty() && levels_.back().closing == '}');
  next();
  quote(name);
  text_ += ": ";
  after_key_ = true;
  return *this;
}

void JsonWriter::open(char opening, char closing, Shape shape) {
  const bool flat = shape == Shape::Flat || (!levels_.empty() && levels_.back().flat);
  next();
  text_ += opening;
  levels_.push_back({closing, flat});
}

void JsonWriter::close() {
  CHECK(!levels_.empty() && !after_key_);
  const Level level = levels_.back();
  levels_.pop_back();
  if (!level.flat && !level.empty) {
    text_ += '\n';
    text_.append(2 * levels_.size(), ' ');
  }
  text_ += level.closing;
}

void JsonWriter::text(std::string_view value) {
  next();
  quote(value);
}

void JsonWriter::number(std::uint64_t value) {
  next();
  text_ += std::to_string(value);
}

void JsonWriter::fixed(std::int64_t value, unsigned decimals) {
  next();
  text_ += decimal(value, decimals);
}

void JsonWriter::boolean(bool value) {
  next();
  text_ += value ? "true" : "false";
}

void JsonWriter::null() {
  next();
  text_ += "null";
}

void JsonWriter::raw(std::string_view json) {
  next();
  while (!json.empty()) {
    std::size_t valid = 0;
    while (valid < json.size()) {
      const bool ascii = static_cast<unsigned char>(json[valid]) < 0x80;
      const std::size_t size = ascii ? 1 : first_character_size(json.substr(valid));
      if (size == 0) break;
      valid += size;
    }
    text_ += json.substr(0, valid);
    if (valid < json.size()) text_ += "\\ufffd";  // It can only be inside a text.
    json.remove_prefix(std::min(valid + 1, json.size()));
  }
}

void JsonWriter::quote(std::string_view value) {
  constexpr char kDigits[] = "0123456789abcdef";
  text_ += '"';
  // Most texts need no escape at all.
  const auto plain = [](char c) { return ' ' <= c && c <= '~' && c != '"' && c != '\\'; };
  std::size_t count = 0;
  while (count < value.size() && plain(value[count])) ++count;
  text_ += value.substr(0, count);
  value.remove_prefix(count);
  while (!value.empty()) {
    const std::size_t size = first_character_size(value);
    const char c = value.front();
    const auto byte = static_cast<unsigned char>(c);
    if (size == 0) {
      text_ += "\\ufffd";
    } else if (c == '"' || c == '\\') {
      text_ += '\\';
      text_ += c;
    } else if (c == '\n') {
      text_ += "\\n";
    } else if (byte < 0x20 || byte == 0x7f) {
      text_ += "\\u00";
      text_ += kDigits[byte >> 4U];
      text_ += kDigits[byte & 15U];
    } else {
      text_ += value.substr(0, size);
    }
    value.remove_prefix(size == 0 ? 1 : size);
  }
  text_ += '"';
}

}  // namespace meseta
