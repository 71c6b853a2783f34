#include "text/json_writer.hpp"

#include "engine/base/check.hpp"
#include "engine/resources/json_string.hpp"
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
  append_json_as_utf8(text_, json);
}

void JsonWriter::quote(std::string_view value) {
  append_json_string<JsonEscapes::Readable>(text_, value);
}

}  // namespace meseta
