#include "model/convert/conversion.hpp"

#include <algorithm>
#include <charconv>

#include "engine/base/try.hpp"
#include "model/convert/compose_file.hpp"
#include "model/convert/compose_inputs.hpp"
#include "model/convert/draft_log.hpp"
#include "model/convert/marathon_group.hpp"
#include "model/reader/foreign_format.hpp"
#include "model/reader/services_file.hpp"
#include "text/screen.hpp"

namespace meseta::convert {

namespace {

// Returns the UTF-16 code unit of an escape such as `\ud83d` at the start of `text`, or 0 if `text`
// does not begin with such an escape.
std::uint32_t escaped_unit(std::string_view text) {
  std::uint32_t unit = 0;
  if (text.size() >= 6 && text.starts_with("\\u"))
    std::from_chars(text.data() + 2, text.data() + 6, unit, 16);
  return unit;
}

// Replaces each surrogate pair of `\u` escapes by one `\U` escape. JSON writes a character above
// U+FFFF as such a pair, which the YAML parser does not accept. Apart from that, JSON is valid
// YAML.
std::string without_surrogates(std::string_view text) {
  std::string rewritten;
  while (!text.empty()) {
    const std::uint32_t high = escaped_unit(text) - 0xD800;
    const std::uint32_t low = high < 0x400 ? escaped_unit(text.substr(6)) - 0xDC00 : high;
    const std::string_view front = text.substr(0, text.starts_with('\\') ? 2 : 1);
    rewritten += low < 0x400 ? "\\U" : front;
    for (int shift = 28; low < 0x400 && shift >= 0; shift -= 4) {
      rewritten += "0123456789abcdef"[((0x10000 + high * 0x400 + low) >> shift) % 16];
    }
    text.remove_prefix(low < 0x400 ? 12 : front.size());
  }
  return rewritten;
}

// Rewrites numbers such as 80.0 as 80, because they are the same number in JSON. The values under
// `env` are left unchanged.
void shorten_whole_numbers(YamlNode& node) {
  const std::size_t end = node.text.find_first_not_of("0123456789");
  if (!node.quoted && node.text.ends_with(".0") && end + 2 == node.text.size())
    node.text.resize(end);
  for (YamlNode& item : node.items) shorten_whole_numbers(item);
  for (YamlEntry& entry : node.entries) {
    if (entry.key != "env") shorten_whole_numbers(entry.value);
  }
}

std::vector<std::string> lines_of(const ForeignNotes::Lines& notes, const LineOwners& owners) {
  std::vector<std::string> all;
  for (const auto& [line, what] : std::set(notes.begin(), notes.end())) {
    const auto& [lines_before, name] = *std::prev(owners.lower_bound(std::max(line, 1U)));
    all.push_back(without_controls(name + ":" + std::to_string(line - lines_before) + ": " + what));
  }
  return all;
}

// Returns the format of the file. A file with a default Compose name, such as `compose.yaml`,
// counts as a Compose file even if its services have no images, because other files can supply the
// images.
ForeignFormat format_of_file(const std::string& name, const YamlNode& root) {
  const YamlNode* const services = root.find("services");
  const bool is_compose = has_default_name(name) && root.find("namespace") == nullptr &&
                          services != nullptr && services->kind == YamlNode::Kind::Map;
  return is_compose ? ForeignFormat::Compose : format_of(root);
}

constexpr const char* kExpectedKinds =
    "; expected a Compose file whose `services` have images, or a Marathon app or group";

// Calls `draft` to convert the file, and returns the resulting services file with its notes. If the
// first result is not a valid services file, `draft` is called a second time (see DraftLog). Before
// each call, `notes` is reset to the state that it had on entry.
Result<Conversion> convert_tree(const YamlNode& root, const ForeignFile& file,
                                const LineOwners& owners, ForeignNotes& notes,
                                const std::function<Result<StackDraft>()>& draft) {
  const ForeignNotes before = notes;
  DraftLog log;
  for (bool is_last = false;; is_last = true) {
    notes = before;
    notes.log = &log;
    auto stack = draft();
    notes.log = nullptr;
    TRY(stack);
    if (stack->ids().empty()) {
      notes.lines.insert(notes.lines.end(), notes.problems.begin(), notes.problems.end());
      return refuse(file.name + ": no service can be converted" +
                    (notes.lines.empty() ? kExpectedKinds : ": " + notes.lines.back().second));
    }
    if (!file.namespace_name.empty()) stack->namespace_name = file.namespace_name;
    const ServicesFile result{.name = "the result of " + file.name, .text = stack->text()};
    if (const auto read = parse_stack(result); !read) {
      if (is_last) return std::unexpected(read.error());
      log.validate();
      continue;
    }
    ForeignValue(root, notes).note_unread();
    Conversion conversion{result.text, lines_of(notes.lines, owners),
                          lines_of(notes.problems, owners)};
    std::vector<std::string> warnings = lines_of(notes.warnings, owners);
    for (std::string& line : warnings) line.insert(0, "warning: ");
    conversion.notes.insert(conversion.notes.begin(), warnings.begin(), warnings.end());
    for (const StackDraft::Exemption& one : stack->exemptions) {
      conversion.exemptions.emplace(lines_of({notes.problems.at(one.problem)}, owners).front(),
                                    Conversion::Exemption{one.service, one.target});
    }
    return conversion;
  }
}

Result<Conversion> convert_compose(ForeignYaml yaml, const ForeignFile& file) {
  ForeignNotes notes;
  const auto read = read_compose(std::move(yaml), file, notes);
  TRY(read);
  ForeignFile whole = file;
  whole.text = read->texts;
  auto conversion = convert_tree(read->root, file, read->owners, notes, [&] {
    ComposeVariables variables = read->variables;
    return convert_compose_project({read->root, notes}, whole, variables, read->identity);
  });
  if (conversion) conversion->extra_inputs = read->extra_inputs;
  return conversion;
}

}  // namespace

bool is_compose_file(const std::string& name, const std::string& text) {
  const auto yaml = parse_foreign_yaml(text, {.file = name});
  return yaml && format_of_file(name, yaml->root) == ForeignFormat::Compose;
}

Result<Conversion> convert_file(const ForeignFile& file) {
  auto yaml = parse_foreign_yaml(file.text, {.file = file.name});
  if (!yaml && file.text.find("\\u") != std::string::npos)
    yaml = parse_foreign_yaml(without_surrogates(file.text), {.file = file.name});
  const ForeignFormat format =
      yaml ? format_of_file(file.name, yaml->root) : format_of_text(file.text);
  if (format == ForeignFormat::Kubernetes) {
    return refuse(file.name + ": a Kubernetes file cannot be converted" + kExpectedKinds);
  }
  TRY(yaml);
  if (format == ForeignFormat::Compose) return convert_compose(*std::move(yaml), file);
  if (format == ForeignFormat::None) {
    const bool own = parse_stack({.text = file.text}).has_value();
    return refuse(file.name +
                  (own ? ": this is already a services file" : ": unknown kind of file") +
                  kExpectedKinds);
  }
  if (!yaml->tags.empty()) {
    return refuse(
        file.name + ":" + std::to_string(yaml->tags.begin()->first.first) +
        ": only Compose files can have !reset and !override; expected the value without a tag");
  }
  YamlNode& root = yaml->root;
  shorten_whole_numbers(root);
  ForeignNotes notes;
  return convert_tree(root, file, {{0, file.name}}, notes, [&] {
    return convert_marathon({root, notes});
  });
}

}  // namespace meseta::convert
