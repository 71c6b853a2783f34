#include "backends/linux/containers/pull/image_files.hpp"

#include <archive_entry.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string_view>
#include <utility>

#include "backends/linux/io/os/open_within.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The most links that are followed for one name. Image archives use links for layers that are
// identical.
constexpr int kLinksMax = 8;

std::unexpected<Refusal> refuse_file(const std::string& name, const std::string& why) {
  return refuse("'" + name + "': " + why);
}

// Returns `name` with its `.` and `..` components resolved.
std::string normalized(const std::string& name) {
  return std::filesystem::path(name).lexically_normal().string();
}

class FolderFiles final : public ImageFiles {
 public:
  explicit FolderFiles(Descriptor folder) : folder_(std::move(folder)) {}

  Result<NextBytes> open(const std::string& name) const override {
    Descriptor file = open_within(folder_.get(), name, O_RDONLY | O_NONBLOCK, RESOLVE_BENEATH);
    struct stat about {};
    if (file.get() < 0 || fstat(file.get(), &about) != 0) return refuse_file(name, strerror(errno));
    if (!S_ISREG(about.st_mode)) return refuse_file(name, "not a regular file");
    return bytes_of(std::move(file));
  }

 private:
  Descriptor folder_;
};

class ArchiveFiles final : public ImageFiles {
 public:
  explicit ArchiveFiles(std::string path) : path_(std::move(path)) {}

  Result<NextBytes> open(const std::string& name) const override {
    std::string wanted = normalized(name);
    for (int i = 0; i < kLinksMax; ++i) {
      const auto reader = std::make_shared<ArchiveReader>(archive_read_new(), archive_free);
      archive_read_support_format_tar(reader->get());
      if (archive_read_open_filename(reader->get(), path_.c_str(), 1U << 16U) < ARCHIVE_WARN) {
        return refuse_archive(reader->get());
      }
      archive_entry* const entry = find(reader->get(), wanted);
      if (entry == nullptr) return refuse_file(name, "not in the archive");
      const char* const link = archive_entry_symlink(entry);
      const char* const same = archive_entry_hardlink(entry);
      if (link == nullptr && same == nullptr) return content_of(reader);
      wanted = same != nullptr ? normalized(same)
                               : normalized(wanted.substr(0, wanted.rfind('/') + 1) + link);
    }
    return refuse_file(name, "too many links");
  }

 private:
  static archive_entry* find(archive* reader, const std::string& name) {
    archive_entry* entry = nullptr;
    while (archive_read_next_header(reader, &entry) >= ARCHIVE_WARN) {
      const char* const found = archive_entry_pathname(entry);
      if (found != nullptr && normalized(found) == name) return entry;
    }
    return nullptr;
  }

  static NextBytes content_of(const std::shared_ptr<ArchiveReader>& reader) {
    return [reader]() -> Result<std::string_view> {
      const void* data = nullptr;
      std::size_t size = 0;
      la_int64_t offset = 0;
      while (size == 0) {
        const int read = archive_read_data_block(reader->get(), &data, &size, &offset);
        if (read == ARCHIVE_EOF) return std::string_view();
        if (read < ARCHIVE_WARN) return refuse_archive(reader->get());
      }
      return std::string_view(static_cast<const char*>(data), size);
    };
  }

  std::string path_;
};

bool is_archive(int file) {
  constexpr std::string_view kMark = "ustar";
  constexpr off_t kPlace = 257;
  std::string mark(kMark.size(), '\0');
  return pread(file, mark.data(), mark.size(), kPlace) == static_cast<ssize_t>(mark.size()) &&
         mark == kMark;
}

}  // namespace

Result<std::string> ImageFiles::read(const std::string& name, std::size_t bytes_max) const {
  const auto content = open(name);
  TRY(content);
  auto text = read_all(*content, bytes_max);
  return text ? std::move(text) : refuse_file(name, text.error().message);
}

std::shared_ptr<const ImageFiles> open_image_files(const std::string& path) {
  Descriptor file(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  struct stat about {};
  if (file.get() < 0 || fstat(file.get(), &about) != 0) return nullptr;
  if (S_ISREG(about.st_mode) && is_archive(file.get())) {
    return std::make_shared<ArchiveFiles>(path);
  }
  if (S_ISDIR(about.st_mode) && faccessat(file.get(), "oci-layout", R_OK, 0) == 0) {
    return std::make_shared<FolderFiles>(std::move(file));
  }
  return nullptr;
}

}  // namespace meseta
