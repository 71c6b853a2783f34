#include "cli/linux/services/stack_file.hpp"

#include <filesystem>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/convert/foreign_file.hpp"
#include "engine/base/try.hpp"
#include "model/reader/foreign_format.hpp"
#include "text/file.hpp"

namespace meseta::cli {

namespace fs = std::filesystem;

Result<convert::Conversion> convert_if_compose(ServicesFile& file, const std::string& project) {
  const auto root = parse_yaml(file.text, {.file = file.name});
  if (!root || format_of(*root) != ForeignFormat::Compose) return {};
  DiskFiles files;
  convert::ForeignFile foreign = foreign_file(file.name, file.text, file.name, files);
  foreign.default_space = project;
  auto made = convert::convert_file(foreign);
  if (made) file.text = made->text;
  return made;
}

Result<StackFile> read_stack_file(ServicesFile file, const std::string& project) {
  auto text = DiskFiles().read(file.name);
  TRY(text);
  file.text = *std::move(text);
  file.trusted = true;
  auto converted = convert_if_compose(file, project);
  TRY(converted);
  if (!converted->obstacles.empty()) {
    for (const std::string& one : converted->obstacles) complain(one);
    return refuse(file.name + ": this file of Compose would not work; repair it as said above, " +
                  "or edit the result of `meseta convert`");
  }
  auto stack = parse_stack(file);
  TRY(stack);
  std::error_code ignored;
  const fs::path path = fs::absolute(file.name, ignored).lexically_normal();
  StackFile made{.stack = *std::move(stack),
                 .file = std::move(file),
                 .folder = path.parent_path(),
                 .notes = std::move(converted->notes)};
  if (const auto done = complete_services(made.stack, sources_on_disk(made.folder, made.sources));
      !done) {
    return refuse(made.file.name + ": " + done.error().message);
  }
  if (const auto done = complete_listings(made.stack, path); !done) {
    return refuse(made.file.name + ": listings: " + done.error().message);
  }
  return made;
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
