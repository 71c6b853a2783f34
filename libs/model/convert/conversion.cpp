#include "model/convert/conversion.hpp"

#include <algorithm>
#include <charconv>

#include "engine/base/try.hpp"
#include "model/convert/compose_file.hpp"
#include "model/convert/marathon_group.hpp"
#include "model/reader/foreign_format.hpp"
#include "model/reader/services_file.hpp"
#include "text/screen.hpp"

namespace meseta::convert {

namespace {

// 0 unless `text` begins with an escape such as `\ud83d`.
std::uint32_t escaped_unit(std::string_view text) {
  std::uint32_t unit = 0;
  if (text.size() >= 6 && text.starts_with("\\u"))
    std::from_chars(text.data() + 2, text.data() + 6, unit, 16);
  return unit;
}

// JSON is YAML, except that it has two escapes for a character above U+FFFF.
std::string without_surrogates(std::string_view text) {
  std::string made;
  while (!text.empty()) {
    const std::uint32_t high = escaped_unit(text) - 0xD800;
    const std::uint32_t low = high < 0x400 ? escaped_unit(text.substr(6)) - 0xDC00 : high;
    const std::string_view front = text.substr(0, text.starts_with('\\') ? 2 : 1);
    made += low < 0x400 ? "\\U" : front;
    for (int shift = 28; low < 0x400 && shift >= 0; shift -= 4) {
      made += "0123456789abcdef"[((0x10000 + high * 0x400 + low) >> shift) % 16];
    }
    text.remove_prefix(low < 0x400 ? 12 : front.size());
  }
  return made;
}

// In JSON, 80.0 is 80.
void shorten_whole_numbers(YamlNode& node) {
  const std::size_t end = node.text.find_first_not_of("0123456789");
  if (!node.quoted && node.text.ends_with(".0") && end + 2 == node.text.size())
    node.text.resize(end);
  for (YamlNode& item : node.items) shorten_whole_numbers(item);
  for (YamlEntry& entry : node.entries) {
    if (entry.key != "env") shorten_whole_numbers(entry.value);
  }
}

std::vector<std::string> lines_of(const ForeignNotes::Lines& notes, const ForeignFile& file) {
  std::vector<std::string> all;
  for (const auto& [line, what] : std::set(notes.begin(), notes.end()))
    all.push_back(without_controls(file.name + ":" + std::to_string(line) + ": " + what));
  return all;
}

}  // namespace

Result<Conversion> convert_file(const ForeignFile& file) {
  auto root = parse_yaml(file.text, {.file = file.name});
  if (!root) root = parse_yaml(without_surrogates(file.text), {.file = file.name});
  const ForeignFormat format = root ? format_of(*root) : format_of_text(file.text);
  const std::string expected =
      "; expected a Compose file whose `services` have images, or an app or a group of Marathon";
  if (format == ForeignFormat::Kubernetes) {
    return refuse(file.name + ": a file of Kubernetes cannot be converted" + expected);
  }
  TRY(root);
  if (format == ForeignFormat::None) {
    const bool own = parse_stack({.text = file.text}).has_value();
    return refuse(file.name +
                  (own ? ": this is a services file already" : ": unknown kind of file") +
                  expected);
  }
  if (format == ForeignFormat::Marathon) shorten_whole_numbers(*root);
  ForeignNotes notes;
  auto stack = format == ForeignFormat::Compose ? convert_compose(*root, file, notes)
                                                : convert_marathon({*root, notes});
  TRY(stack);
  if (stack->ids().empty()) {
    notes.lines.insert(notes.lines.end(), notes.obstacles.begin(), notes.obstacles.end());
    return refuse(file.name + ": no service can be converted" +
                  (notes.lines.empty() ? expected : ": " + notes.lines.back().second));
  }
  if (!file.space.empty()) stack->space = file.space;
  ForeignValue(*root, notes).note_unread();
  Conversion made{stack->text(), lines_of(notes.lines, file), lines_of(notes.obstacles, file)};
  std::vector<std::string> warnings = lines_of(notes.warnings, file);
  for (std::string& line : warnings) line.insert(0, "warning: ");
  made.notes.insert(made.notes.begin(), warnings.begin(), warnings.end());
  for (const StackDraft::Cure& one : stack->cures) {
    made.cures.emplace(lines_of({notes.obstacles.at(one.obstacle)}, file).front(),
                       Conversion::Cure{one.service, one.target});
  }
  TRY(parse_stack({.name = "the result of " + file.name, .text = made.text}));
  return made;
}

}  // namespace meseta::convert
