#include "cli/linux/convert/conversion.hpp"

#include <algorithm>

#include "cli/linux/convert/compose_project.hpp"
#include "cli/linux/convert/marathon_group.hpp"
#include "engine/base/try.hpp"
#include "model/reader/foreign_format.hpp"
#include "model/reader/services_file.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

Result<Conversion> convert_file(const ForeignFile& file) {
  auto root = parse_yaml(file.text, {.file = file.name});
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
  ForeignNotes notes;
  auto stack = format == ForeignFormat::Compose ? convert_compose(*root, file, notes)
                                                : convert_marathon({*root, notes});
  TRY(stack);
  if (stack->ids().empty()) {
    return refuse(file.name + ": no service can be converted" +
                  (notes.lines.empty() ? expected : ": " + notes.lines.back().second));
  }
  if (!file.space.empty()) stack->space = file.space;
  ForeignValue(*root, notes).note_unread();
  std::sort(notes.lines.begin(), notes.lines.end());
  notes.lines.erase(std::unique(notes.lines.begin(), notes.lines.end()), notes.lines.end());
  Conversion made{.text = stack->text()};
  TRY(parse_stack({.name = "the result of " + file.name, .text = made.text}));
  for (const auto& [line, what] : notes.lines) {
    made.notes.push_back(without_controls(file.name + ":" + std::to_string(line) + ": " + what));
  }
  return made;
}

}  // namespace meseta::cli
