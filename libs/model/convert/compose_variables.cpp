#include "model/convert/compose_variables.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/text_encoding.hpp"

namespace meseta::convert {

namespace {

constexpr int kSubstitutionDepthMax = 16;
constexpr std::size_t kInsertedBytesMax = 16U << 20U;
// The limit on the total size of all env files. A file counts each time that it is read.
constexpr std::size_t kParsedBytesMax = 32U << 20U;
constexpr std::size_t kFileVariablesMax = 100'000;

std::string_view take_front(std::string_view& text, std::size_t size) {
  const std::string_view front = text.substr(0, size);
  text.remove_prefix(front.size());
  return front;
}

std::string_view take_variable_name(std::string_view& text) {
  if (!text.empty() && '0' <= text.front() && text.front() <= '9') return {};
  const auto is_other = [](unsigned char c) { return std::isalnum(c) == 0 && c != '_'; };
  return take_front(text, static_cast<std::size_t>(
                              std::find_if(text.begin(), text.end(), is_other) - text.begin()));
}

// `text` must begin with `{`. Removes everything up to the matching `}` from `text`, and returns
// the part between the two braces.
Result<std::string_view> take_braced(std::string_view& text) {
  int open = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    open += int{text[i] == '{'} - int{text[i] == '}'};
    if (open == 0) return take_front(text, i + 1).substr(1, i - 1);
  }
  return refuse("'${' is not closed; expected '}', or '$$' for a dollar sign");
}

// Returns the text that a backslash followed by `c` stands for in a quoted value of an env file.
// `quote` is the quote character that encloses the value.
std::string escaped_in_value(char c, char quote) {
  if (c == quote) return {c};
  if (quote == '\'') return {'\\', c};
  if (c == '$') return "$$";
  const std::size_t known = std::string_view("nrt\\").find(c);
  return known == std::string_view::npos ? std::string{'\\', c} : std::string{"\n\r\t\\"[known]};
}

// Removes one line of the form `NAME=value` from `text`, and adds it to `values` without
// interpreting quotes or variables.
void take_raw_line(std::string_view& text, ComposeVariables::Values& values) {
  std::string_view line = take_front(text, text.find('\n'));
  if (line.ends_with('\r')) line.remove_suffix(1);
  const std::size_t equals = line.find('=');
  if (equals != std::string_view::npos)
    values[std::string(line.substr(0, equals))] = line.substr(equals + 1);
}

}  // namespace

ComposeVariables ComposeVariables::inner_scope() {
  ComposeVariables inner({}, notes_);
  inner.outer_ = this;
  return inner;
}

Result<void> ComposeVariables::add_files(const std::vector<std::string>& paths, FileReader& files) {
  ServiceScope earlier;
  for (const std::string& path : paths) {
    const auto text = files.read(path);
    TRY(text);
    const auto values = parse(*text, path, &earlier);
    TRY(values);
    for (const auto& [name, value] : *values) earlier.from_files[name] = value;
  }
  add(std::move(earlier.from_files));
  return {};
}

std::optional<std::string> ComposeVariables::find(const std::string& name) const {
  if (auto value = outer_ == nullptr ? std::nullopt : outer_->find(name)) return value;
  for (const Values* const values :
       {&values_, service_ == nullptr ? nullptr : &service_->environment, &earlier_,
        service_ == nullptr ? nullptr : &service_->from_files}) {
    if (values != nullptr && values->contains(name)) return values->at(name);
  }
  return std::nullopt;
}

bool ComposeVariables::is_from_file(const std::string& name) {
  return !outermost().not_from_files_.contains(name) && !find(name).value_or("").empty();
}

Result<void> ComposeVariables::count_inserted(std::size_t bytes) {
  std::size_t& sum = outermost().inserted_bytes_;
  sum += bytes;
  if (sum > kInsertedBytesMax) return refuse("the variables are too large; expected at most 16 MB");
  return {};
}

Result<std::string> ComposeVariables::insert(const std::string& name) {
  std::string value = find(name).value_or("");
  TRY(count_inserted(value.size()));
  return value;
}

Result<std::string> ComposeVariables::substitute(std::string_view term, int depth) {
  const std::string whole(term);
  const std::string name(take_variable_name(term));
  const std::optional<std::string> value = find(name);
  const std::string_view sign = take_front(term, term.starts_with(':') ? 2 : 1);
  if (name.empty() || (!sign.empty() && sign.find_first_of("-+?") == std::string_view::npos)) {
    return refuse("invalid variable " + quote_input("${" + whole + "}") +
                  "; expected ${NAME} or ${NAME:-default}");
  }
  const bool is_set = value && !(sign.starts_with(':') && value->empty());
  if (sign.ends_with('+')) return expand(is_set ? term : "", depth + 1);
  has_inserted_from_file_ = has_inserted_from_file_ || is_from_file(name);
  if (is_set) return value.value_or("");
  if (sign.ends_with('-')) return expand(term, depth + 1);
  if (sign.ends_with('?')) {
    return refuse("the variable " + name + " is required" +
                  (term.empty() ? "" : " (" + std::string(term) + ")") +
                  "; expected it to be set in the environment or in .env");
  }
  notes_.lines.emplace_back(line_, "the variable " + name +
                                       (env_file_.empty() ? "" : " in " + env_file_) +
                                       " is not set, and is treated as empty");
  return "";
}

Result<std::string> ComposeVariables::expand(std::string_view text, int depth) {
  if (depth > kSubstitutionDepthMax)
    return refuse("variables are nested too deeply; expected at most 16 levels");
  std::string expanded;
  for (;;) {
    expanded += take_front(text, text.find('$'));
    if (take_front(text, 1).empty()) return expanded;
    const bool braced = text.starts_with('{');
    const auto term = braced ? take_braced(text) : take_variable_name(text);
    TRY(term);
    if (term->empty() && !braced) {
      if (text.starts_with('$')) text.remove_prefix(1);
      expanded += '$';
      continue;
    }
    const auto value = substitute(*term, depth);
    TRY(value);
    TRY(count_inserted(value->size()));
    expanded += *value;
  }
}

Result<void> ComposeVariables::interpolate(YamlNode& node, const Sources& sources,
                                           std::uint32_t lines_before) {
  for (YamlNode& item : node.items) TRY(interpolate(item, sources, lines_before));
  for (YamlEntry& entry : node.entries) TRY(interpolate(entry.value, sources, lines_before));
  if (node.text.find('$') == std::string::npos) return {};
  line_ = node.place.line;
  has_inserted_from_file_ = false;
  auto text = expand(node.text, 0);
  line_ = 1;
  if (!text) {
    return refuse(sources.describe({node.place.line - lines_before, node.place.column}) + ": " +
                  text.error().message);
  }
  if (has_inserted_from_file_) interpolated_[&node] = node.text;
  node.text = *std::move(text);
  node.quoted = true;  // The value of a variable is a string, even if it looks like a number.
  return {};
}

Result<std::string> ComposeVariables::take_value(std::string_view& text) {
  take_front(text, text.find_first_not_of(" \t"));
  if (!text.starts_with('"') && !text.starts_with('\'')) {
    std::string_view value = take_front(text, text.find_first_of("\r\n"));
    value = value.substr(0, value.find(" #"));
    return expand(value.substr(0, value.find_last_not_of(" \t") + 1), 0);
  }
  const char quote = take_front(text, 1).front();
  std::string value;
  while (!text.empty()) {
    const char c = take_front(text, 1).front();
    if (c == quote) return quote == '"' ? expand(value, 0) : value;
    value += c == '\\' && !text.empty() ? escaped_in_value(take_front(text, 1).front(), quote)
                                        : std::string{c};
  }
  return refuse("the quoted value is not terminated; expected a closing quote");
}

Result<void> ComposeVariables::take_line(std::string_view& text) {
  if (text.starts_with("export ")) take_front(text, text.find_first_not_of(' ', 6));
  const std::string name(take_front(text, text.find_first_of("=: \t\r\n")));
  take_front(text, text.find_first_not_of(" \t"));
  const std::string_view sign = take_front(text, 1);
  if (sign == "=" || sign == ":") {
    // In `NAME= # comment`, the value is empty here, whereas Compose takes the comment as the
    // value. This must not change, because the names and paths of deployed projects depend on it.
    if (const std::size_t begin = text.find_first_not_of(" \t");
        begin != 0 && begin != std::string_view::npos && text[begin] == '#') {
      take_front(text, text.find_first_of("\r\n"));
      notes_.lines.emplace_back(
          1, "the variable " + name + " in " + env_file_ +
                 " is empty, but Compose uses the comment after it as the value");
    }
    const auto value = take_value(text);
    TRY(value);
    earlier_[name] = *value;
  } else if (sign.find_first_not_of("\r\n") != std::string_view::npos) {
    return refuse("the name contains a space; expected NAME=value");
  } else if (const auto value = find(name)) {
    TRY(count_inserted(value->size()));
    earlier_[name] = *value;
  }
  return {};
}

Result<ComposeVariables::Values> ComposeVariables::parse(std::string_view text,
                                                         const std::string& path,
                                                         const ServiceScope* service, bool is_raw) {
  std::size_t& parsed_bytes = outermost().parsed_bytes_;
  parsed_bytes += text.size();
  if (parsed_bytes > kParsedBytesMax)
    return refuse(path + ": the env files are too large; expected at most 32 MB for all services");
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  const std::string_view whole = text;
  env_file_ = std::filesystem::path(path).filename();
  service_ = service;
  std::string error;
  std::size_t begin = 0;
  while (error.empty()) {
    take_front(text, text.find_first_not_of(" \t\r\n"));
    if (text.empty()) break;
    begin = whole.size() - text.size();
    if (text.starts_with('#')) {
      take_front(text, text.find_first_of("\r\n"));
    } else if (is_raw) {
      take_raw_line(text, earlier_);
    } else if (const auto taken = take_line(text); !taken) {
      error = taken.error().message;
    }
    if (earlier_.size() > kFileVariablesMax)
      error = "there are too many variables; expected at most 100000";
  }
  for (const auto& [name, value] : earlier_) {
    if (find_non_utf8(value) == std::string_view::npos) continue;
    notes_.lines.emplace_back(
        1, "the value of " + name + " in " + env_file_ +
               " loses the characters that are not valid UTF-8; save the file as UTF-8");
  }
  env_file_.clear();
  service_ = nullptr;
  Values values = std::exchange(earlier_, {});
  if (error.empty()) return values;
  const auto line = std::ranges::count(whole.substr(0, begin), '\n') + 1;
  return refuse(path + ":" + std::to_string(line) + ": " + error);
}

}  // namespace meseta::convert
