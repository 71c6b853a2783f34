#include "cli/linux/services/stack_file.hpp"

#include <filesystem>
#include <utility>

#include "engine/base/try.hpp"
#include "text/file.hpp"

namespace meseta::cli {

namespace fs = std::filesystem;

Result<StackFile> read_stack_file(ServicesFile file) {
  auto text = DiskFiles().read(file.name);
  TRY(text);
  file.text = *std::move(text);
  file.trusted = true;
  auto stack = parse_stack(file);
  TRY(stack);
  std::error_code ignored;
  const fs::path path = fs::absolute(file.name, ignored).lexically_normal();
  StackFile made{.stack = *std::move(stack), .file = std::move(file), .folder = path.parent_path()};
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
