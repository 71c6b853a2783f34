#include "cli/linux/convert/foreign_file.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <utility>

#include "backends/linux/services/common/stack_sources.hpp"
#include "cli/linux/convert/docker_compose.hpp"
#include "text/input_file.hpp"
#include "text/yaml.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kNamedFileBytesMax = 16U << 20U;

// ReferencedFiles reads the files that a Compose or Marathon file refers to. It caches the content
// of pipes, because a conversion can ask for a file several times but a pipe can be read only once.
class ReferencedFiles final : public FileReader {
 public:
  Result<std::string> read(const std::string& path) override {
    if (pipes_.contains(path)) return pipes_.at(path);
    auto text = read_input(path, kNamedFileBytesMax);
    std::error_code ignored;
    if (std::filesystem::is_other(path, ignored)) pipes_.emplace(path, text);
    return text;
  }

 private:
  std::map<std::string, Result<std::string>> pipes_;
};

std::string containing_folder(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::absolute(path, ignored).lexically_normal().parent_path();
}

// Returns true if the file has no real content and should not make its folder count as nonempty.
// People add most of these files because Git does not track empty folders. Desktop file managers
// create `.DS_Store` and `Thumbs.db`.
bool is_placeholder(const std::filesystem::path& path) {
  constexpr std::array kNames{".gitkeep",     ".keep",   ".gitignore", ".empty",
                              ".placeholder", ".hgkeep", ".DS_Store",  "Thumbs.db"};
  return std::ranges::count(kNames, path.filename().string()) > 0;
}

bool is_file_on_disk(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored) && !std::filesystem::is_directory(path, ignored);
}

convert::PathContent content_on_disk(const std::string& path) {
  std::error_code ignored;
  std::vector<std::string> paths{path};
  if (!std::filesystem::is_regular_file(path, ignored)) {
    SourceTexts unused;
    paths = sources_on_disk("/", unused).files_in(path);
    for (std::string& name : paths) name.insert(0, path + "/");
  }
  if (paths.empty()) return convert::PathContent::Nothing;
  if (!is_file_on_disk(path) && paths.size() <= kMountedFilesMax &&
      std::ranges::all_of(paths, is_placeholder))
    return convert::PathContent::Placeholders;
  std::uintmax_t bytes = 0;
  for (const std::string& one : paths) bytes += std::filesystem::file_size(one, ignored);
  return paths.size() > kMountedFilesMax || bytes > kMountedBytesMax
             ? convert::PathContent::TooLarge
             : convert::PathContent::Mountable;
}

}  // namespace

Result<std::string> read_named_file(const std::string& path) {
  return read_input(path, kYamlBytesMax);
}

convert::ForeignFile foreign_file(const std::string& path, std::string text,
                                  const std::string& result) {
  static ReferencedFiles files;
  convert::ForeignFile file{.name = path,
                            .text = std::move(text),
                            .files = files,
                            .folder = containing_folder(path),
                            .result_folder = containing_folder(result),
                            .content_of = content_on_disk,
                            .is_file = is_file_on_disk,
                            .current_folder = containing_folder("-"),
                            .merge = merge_with_compose};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view line = *entry;
    file.variables.emplace(line.substr(0, line.find('=')), line.substr(line.find('=') + 1));
  }
  return file;
}

}  // namespace meseta::cli
