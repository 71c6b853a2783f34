#include "cli/linux/services/stack_file.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/convert/foreign_file.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace fs = std::filesystem;

Result<convert::Conversion> convert_if_compose(ServicesFile& file, const ComposeChoice& choice) {
  if (!convert::is_compose_file(file.name, file.text)) return {};
  convert::ForeignFile foreign = foreign_file(file.name, file.text, file.name);
  foreign.namespace_name = choice.named_space;
  foreign.default_namespace = choice.named_space.empty() ? choice.login_space : choice.named_space;
  foreign.with_project = choice.with_project;
  foreign.single_file = choice.single_file;
  foreign.asks_cluster = true;
  auto conversion = convert::convert_file(foreign);
  if (conversion) file.text = conversion->text;
  return conversion;
}

Result<void> refuse_problems(const std::string& file, const std::vector<std::string>& problems) {
  if (problems.empty()) return {};
  for (const std::string& one : problems) complain(one);
  return refuse(file + ": this Compose file would not work; fix the problems listed above, " +
                "or edit the result of `meseta convert`");
}

Result<StackFile> read_stack_file(ServicesFile file, const ComposeChoice& choice) {
  return without_problems(read_with_problems(std::move(file), choice));
}

Result<StackFile> without_problems(Result<StackFile> read) {
  if (read) TRY(refuse_problems(read->file.name, read->problems));
  return read;
}

Result<StackFile> read_with_problems(ServicesFile file, const ComposeChoice& choice) {
  const auto text = file.text.empty() ? read_named_file(file.name) : file.text;
  TRY(text);
  file.text = *text;
  file.trusted = true;
  auto converted = convert_if_compose(file, choice);
  TRY(converted);
  const auto has_cure = [&](const std::string& one) { return converted->exemptions.contains(one); };
  if (!std::ranges::all_of(converted->problems, has_cure)) {
    return StackFile{.file = std::move(file),
                     .problems = std::move(converted->problems),
                     .further_inputs = std::move(converted->extra_inputs)};
  }
  std::vector<std::string> unused;
  auto stack = parse_stack(file, unused);
  TRY(stack);
  if (!unused.empty())
    converted->notes.push_back(file.name +
                               ": only simulations use these keys: " + join_texts(unused, ", "));
  std::error_code ignored;
  const fs::path path = fs::absolute(file.name, ignored).lexically_normal();
  StackFile stack_file{.stack = *std::move(stack),
                       .file = std::move(file),
                       .folder = path.parent_path(),
                       .notes = std::move(converted->notes),
                       .compose_text = converted->text.empty() ? "" : *text,
                       .curable_problems = std::move(converted->exemptions),
                       .further_inputs = std::move(converted->extra_inputs),
                       .is_single_file = choice.single_file};
  if (const auto done = load_service_sources(
          stack_file.stack, sources_on_disk(stack_file.folder, stack_file.sources));
      !done) {
    return refuse(stack_file.file.name + ": " + done.error().message);
  }
  if (const auto done = load_listing_templates(stack_file.stack, path); !done) {
    return refuse(stack_file.file.name + ": listings: " + done.error().message);
  }
  return stack_file;
}

Result<services::Stack> read_stack(const std::string& path,
                                   const std::vector<std::string>& overrides) {
  auto read = read_stack_file({.name = path, .overrides = overrides});
  TRY(read);
  return std::move(read->stack);
}

std::string origin_of_stack(const std::string& path) {
  std::error_code ignored;
  const std::string file = fs::absolute(path, ignored).lexically_normal();
  const bool is_stream =
      file == "/dev/stdin" || file.starts_with("/dev/fd/") || file.starts_with("/proc/");
  return is_stream ? "" : file;
}

}  // namespace meseta::cli
