#include "harness/trials/trial_folder.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kLinksMax = 10'000;
// The limit on links for each parent of the current folder. It is low, so that a parent with many
// entries does not slow down every trial.
constexpr std::size_t kLinksAboveMax = 200;

Result<void> make_private_folder(const std::string& path) {
  if (mkdir(path.c_str(), S_IRWXU) == 0) return {};
  return refuse("cannot create " + path + ": " + std::strerror(errno));
}

Result<void> link_entries(const std::string& original, const std::filesystem::path& copy,
                          const std::vector<std::string>& command, std::size_t links_max) {
  std::size_t entries = 0;
  for_each_entry(original, [&](const std::string&) { ++entries; });
  int error = 0;
  for_each_entry(original, [&](const std::string& entry) {
    const std::string name = entry.substr(entry.rfind('/') + 1);
    const auto mentions = [&](const std::string& word) {
      return word.find(name) != std::string::npos;
    };
    if (entries > links_max && std::none_of(command.begin(), command.end(), mentions)) return;
    if (symlink(entry.c_str(), (copy / name).c_str()) != 0 && errno != EEXIST) error = errno;
  });
  if (error == 0) return {};
  return refuse("cannot create links in " + copy.string() + ": " + std::strerror(error));
}

}  // namespace

Result<TrialFolder> TrialFolder::make(const std::vector<std::string>& command) {
  std::error_code error;
  const std::filesystem::path current = std::filesystem::current_path(error);
  if (error) return refuse("cannot find the current folder: " + error.message());
  auto root = TemporaryFolder::make();
  TRY(root);
  // Make the path absolute, because TMPDIR can be relative.
  const std::filesystem::path top = current / (*root)->path();
  TrialFolder folder{std::move(*root), top / "state", top / "tmp", top / "work"};
  for (const std::string& path : {folder.state, folder.temporary, folder.work}) {
    TRY(make_private_folder(path));
  }
  std::filesystem::path original = "/";
  for (const std::filesystem::path& part : current.relative_path()) {
    const std::string above = std::exchange(folder.work, folder.work + "/" + part.string());
    TRY(make_private_folder(folder.work));
    TRY(link_entries(original, above, command, kLinksAboveMax));
    original /= part;
  }
  TRY(link_entries(original, folder.work, command, kLinksMax));
  return folder;
}

}  // namespace meseta::harness
