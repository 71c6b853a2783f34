#include "backends/linux/containers/archive/tar_reader.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <utility>

#include "backends/linux/containers/archive/tar_writer.hpp"
#include "backends/linux/containers/archive/tree_digest.hpp"
#include "backends/linux/containers/fetch/shown_text.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::uint64_t kEndMarkBytes = 1'024;
constexpr std::uint64_t kPaddingBytesMax = 64U << 20U;

Result<std::string> normalize_entry_path(std::string_view given) {
  if (given.starts_with('/')) return refuse("an absolute path is not allowed");
  const std::vector<std::string> names = names_of_path(given);
  if (names.size() > kTreeDepthMax)
    return refuse("more than " + std::to_string(kTreeDepthMax) + " levels of folders");
  std::string path;
  for (const std::string& name : names) {
    if (name == "..") return refuse("a path with '..' is not allowed");
    path.append(path.empty() ? "" : "/").append(name);
  }
  return path;
}

// Decodes the name of an extended attribute. GNU tar writes `=` as `%3D` and `%` as `%25`, and
// libarchive does not undo that.
std::string attribute_name_of(std::string name) {
  for (std::size_t at = name.find('%'); at != std::string::npos; at = name.find('%', at + 1)) {
    if (name.compare(at, 3, "%3D") == 0) {
      name.replace(at, 3, "=");
    } else if (name.compare(at, 3, "%25") == 0) {
      name.erase(at + 1, 2);
    }
  }
  return name;
}

Result<void> add_link(archive_entry* from, TreeEntry& to) {
  if (const char* const first = archive_entry_hardlink(from)) {
    const auto target = normalize_entry_path(first);
    if (!target)
      return refuse_at(to.path,
                       std::string("hard link to '") + first + "': " + target.error().message);
    to.is_hard_link = true;
    to.target = *target;
  } else if (const char* const target = archive_entry_symlink(from); S_ISLNK(to.mode)) {
    to.target = target != nullptr ? target : "";
  }
  return {};
}

Result<TreeEntry> entry_from(archive_entry* from, const KnownNames& names) {
  const char* const given = archive_entry_pathname(from);
  if (given == nullptr) return refuse("the archive is damaged: an entry has no name");
  auto path = normalize_entry_path(given);
  if (!path) return refuse_at(given, path.error().message);
  const auto uid = static_cast<std::uint64_t>(archive_entry_uid(from));
  const auto gid = static_cast<std::uint64_t>(archive_entry_gid(from));
  if (uid >= UINT32_MAX || gid >= UINT32_MAX)
    return refuse_at(given, "its user or group id is out of range");
  if (archive_entry_size(from) < 0) return refuse_at(given, "its size is negative");
  TreeEntry entry{.path = *std::move(path),
                  .mode = archive_entry_mode(from),
                  .uid = static_cast<uid_t>(uid),
                  .gid = static_cast<gid_t>(gid),
                  .size = static_cast<std::uint64_t>(archive_entry_size(from)),
                  .modified = {archive_entry_mtime(from), archive_entry_mtime_nsec(from)},
                  .accessed = {archive_entry_atime(from), archive_entry_atime_nsec(from)}};
  if (archive_entry_atime_is_set(from) == 0) entry.accessed = {0, UTIME_OMIT};
  TRY(add_link(from, entry));
  const char* name = nullptr;
  const void* value = nullptr;
  std::size_t size = 0;
  archive_entry_xattr_reset(from);
  while (archive_entry_xattr_next(from, &name, &value, &size) == ARCHIVE_OK)
    entry.attributes[attribute_name_of(name)].assign(static_cast<const char*>(value), size);
  TRY(add_access_lists(from, names, entry));
  return entry;
}

// Returns true if libarchive's last warning is about a name that is not ASCII. The warning is
// harmless, because libarchive then leaves the name unchanged.
bool warns_of_charset(::archive* reader) {
  const char* const why = archive_error_string(reader);
  return why != nullptr && std::string_view(why).find("be converted") != std::string_view::npos;
}

}  // namespace

TarReader::TarReader(bool is_move, KnownNames names)
    : is_move_(is_move),
      names_(std::move(names)),
      input_(!is_move),
      reader_(archive_read_new(), archive_read_free) {
  archive_read_support_format_tar(reader_.get());
  if (!is_move) archive_read_support_format_cpio(reader_.get());
}

Result<std::optional<TreeEntry>> TarReader::next() {
  const auto read = [](::archive*, void* input, const void** data) {
    const std::string_view part = static_cast<ArchiveInput*>(input)->next();
    *data = part.data();
    return static_cast<la_ssize_t>(part.size());
  };
  if (!std::exchange(opened_, true) &&
      archive_read_open(reader_.get(), &input_, nullptr, read, nullptr) != ARCHIVE_OK)
    return read_error();
  archive_entry* found = nullptr;
  const int status = archive_read_next_header(reader_.get(), &found);
  if (status == ARCHIVE_EOF) return std::nullopt;
  if (status != ARCHIVE_OK && !(status == ARCHIVE_WARN && warns_of_charset(reader_.get())))
    return read_error();
  auto entry = entry_from(found, names_);
  TRY(entry);
  last_path_ = entry->path;
  return *std::move(entry);
}

Result<void> TarReader::read_data(const FileData::Take& take) {
  for (;;) {
    const void* data = nullptr;
    std::size_t size = 0;
    la_int64_t offset = 0;
    const int status = archive_read_data_block(reader_.get(), &data, &size, &offset);
    if (status == ARCHIVE_EOF) return {};
    if (status != ARCHIVE_OK || offset < 0) return read_error();
    if (size > 0)
      TRY(take(static_cast<std::uint64_t>(offset), {static_cast<const char*>(data), size}));
  }
}

Result<std::string> TarReader::finish() {
  const auto end = static_cast<std::uint64_t>(archive_filter_bytes(reader_.get(), 0));
  const auto mark = static_cast<std::uint64_t>(archive_read_header_position(reader_.get()));
  const bool is_tar =
      (archive_format(reader_.get()) & ARCHIVE_FORMAT_BASE_MASK) != ARCHIVE_FORMAT_CPIO;
  while (input_.bytes() - end <= kPaddingBytesMax && !input_.next().empty()) continue;
  if (input_.failure()) return refuse(*input_.failure());
  if (!last_path_) return refuse("the archive has no entries");
  if (is_tar && input_.bytes() < mark + kEndMarkBytes)
    return refuse("the archive is truncated: the end-of-archive marker is missing");
  if (!is_move_) {
    if (input_.ended() && input_.bytes_before_zeros() <= end) return "";
    return refuse(
        "the archive is damaged, or consists of several archives: there is data after its end");
  }
  if (input_.bytes() == end + TreeDigest::kSealBytes) {
    std::string seal = input_.tail().substr(input_.tail().size() - TreeDigest::kSealBytes);
    if (seal.starts_with(TreeDigest::kSealStart)) return seal;
  }
  return refuse(
      "the archive is truncated: the digest that must follow it when data is moved is missing");
}

// TarWriter names every pax header exactly kPaxHeaderName, whereas other programs append the name
// of the entry.
bool TarReader::is_export() const {
  return input_.head().starts_with(std::string(kPaxHeaderName) + '\0');
}

std::unexpected<Refusal> TarReader::read_error() const {
  if (input_.failure()) return refuse(*input_.failure());
  if (input_.bytes() == 0) return refuse("the archive is empty");
  if (!last_path_ && input_.head().starts_with("PK\3\4"))
    return refuse(
        "the archive is a zip file, which stores file modes and links only at its end; expected a "
        "tar archive");
  if (!last_path_ && archive_format(reader_.get()) == 0)
    return refuse(
        "the input is not an archive, or is only the first bytes of one; expected a tar archive, "
        "optionally compressed");
  const char* const why = archive_error_string(reader_.get());
  return refuse(std::string("the archive is ") + (input_.ended() ? "truncated" : "damaged") +
                (last_path_ ? " at or after './" + shown_line(*last_path_, 300) + "'" : "") +
                (why != nullptr ? ": " + shown_line(why, 200) : ""));
}

}  // namespace meseta
