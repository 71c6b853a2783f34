#include "backends/linux/containers/archive/archive_survey.hpp"

#include <algorithm>
#include <functional>
#include <unordered_set>

#include "backends/linux/containers/archive/confinement.hpp"
#include "backends/linux/containers/archive/entry_rules.hpp"
#include "backends/linux/containers/archive/tar_reader.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// A directory entry takes the length of its name plus kNameHeaderBytes. The survey multiplies that
// by kNameFactor, because directory blocks can be half empty and need an index.
constexpr std::uint64_t kNameHeaderBytes = 16;
constexpr std::uint64_t kNameFactor = 3;
// The longest target of a symbolic link that ext4 stores in the inode. A longer target takes a
// separate block.
constexpr std::size_t kInlineLinkMax = 59;
// The number of folders that an import needs besides the archive's own: the top folder of the
// volume, and NAME and NAME/data for an import into one folder of the volume.
constexpr std::uint64_t kExtraFolders = 3;
// The survey collects at most about this many folder names, because no volume has more folders.
constexpr std::size_t kSurveyedFoldersMax = 10'000;

class ArchiveSurvey {
 public:
  Result<void> add(const TreeEntry& entry, TarReader& reader) {
    note_layout(entry);
    count_names(entry);
    if (S_ISLNK(entry.mode) && entry.target.size() > kInlineLinkMax) bytes_ += kTreeBlockBytes;
    if (!entry.attributes.empty()) bytes_ += kTreeBlockBytes;
    for (const auto& [name, value] : entry.attributes) bytes_ += name.size() + value.size();
    std::uint64_t end = 0;
    return reader.read_data([&](std::uint64_t offset, std::string_view part) -> Result<void> {
      if (offset < end || offset + part.size() > entry.size)
        return refuse_at(entry.path, "the archive is damaged: the sparse file map is invalid");
      bytes_ += bytes_added_to_file(end, offset, part.size());
      end = offset + part.size();
      return {};
    });
  }

  [[nodiscard]] ArchiveContents contents(bool is_export) const {
    const std::uint64_t counted = entries_ - std::min(entries_, kExtraEntries);
    return {.bytes = std::max(bytes_, counted * kBytesPerEntry),
            .is_export = is_export,
            .top = top_.value_or(""),
            .folders = folders_};
  }

 private:
  void note_layout(const TreeEntry& entry) {
    if (!top_) top_ = entry.is_folder() ? entry.path : "";
    if (!path_below(entry.path, *top_)) top_ = "";
    if (!is_allowed_in_layout(entry) || (folders_ && folders_->size() > kSurveyedFoldersMax))
      folders_.reset();
    if (folders_ && !entry.path.empty())
      folders_->insert(entry.path.substr(0, entry.path.find('/')));
  }

  // Counts the name of `entry`, and each of its parent folders that has not been counted yet. An
  // archive need not have entries for the parent folders of a file.
  void count_names(const TreeEntry& entry) {
    ++entries_;
    const std::string_view path = entry.path;
    for (std::size_t end = path.size(); end > 0;) {
      const bool is_own = end == path.size();
      const bool is_folder = !is_own || entry.is_folder();
      if (is_folder &&
          !known_folders_.insert(std::hash<std::string_view>()(path.substr(0, end))).second)
        return;
      const std::size_t begin = path.rfind('/', end - 1) + 1;
      bytes_ += (end - begin + kNameHeaderBytes) * kNameFactor + (is_folder ? kTreeBlockBytes : 0);
      if (!is_own) ++entries_;
      end = begin == 0 ? 0 : begin - 1;
    }
  }

  std::uint64_t bytes_ = kExtraFolders * kTreeBlockBytes;
  std::uint64_t entries_ = kExtraFolders;
  // The hashes of the paths of the folders that have been counted.
  std::unordered_set<std::size_t> known_folders_;
  // The value for ArchiveContents::top. It is unset until the first entry has been read.
  std::optional<std::string> top_;
  std::optional<std::set<std::string>> folders_{std::in_place};
};

}  // namespace

Result<ArchiveContents> survey_archive() {
  // Any name in an ACL is accepted here, because only the agent knows which users it has.
  TarReader reader(false, {.accepts_unknown = true});
  limit_memory();
  ArchiveSurvey survey;
  for (;;) {
    auto next = reader.next();
    TRY(next);
    if (!*next) break;
    TreeEntry entry = **std::move(next);
    TRY(EntryRules().check(entry));
    TRY(survey.add(entry, reader));
  }
  TRY(reader.finish());
  return survey.contents(reader.is_export());
}

}  // namespace meseta
