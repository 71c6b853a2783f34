#include "backends/linux/containers/archive/archive_input.hpp"

#include <archive.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

namespace meseta {

namespace {

constexpr std::size_t kInputBytes = 256U << 10U;
constexpr std::size_t kEdgeBytes = 128;

// Enables only the decompression filters that are built into libarchive. For any other filter,
// libarchive would run an external program and report only a warning.
void enable_builtin_filters(::archive* reader) {
  for (const auto support : {archive_read_support_filter_bzip2, archive_read_support_filter_xz,
                             archive_read_support_filter_lzma, archive_read_support_filter_lzip,
                             archive_read_support_filter_zstd, archive_read_support_filter_lz4,
                             archive_read_support_filter_compress}) {
    const LibraryReader trial(archive_read_new(), archive_read_free);
    if (support(trial.get()) == ARCHIVE_OK) support(reader);
  }
}

}  // namespace

ArchiveInput::ArchiveInput(bool may_be_compressed)
    : buffer_(kInputBytes), library_reader_(nullptr, archive_read_free) {
  if (!may_be_compressed) return;
  gzip_ = gzdopen(STDIN_FILENO, "r");
  gzbuffer(gzip_, kInputBytes / 4);
  library_reader_.reset(archive_read_new());
  enable_builtin_filters(library_reader_.get());
  archive_read_support_format_raw(library_reader_.get());
  archive_read_support_format_empty(library_reader_.get());
}

ArchiveInput::~ArchiveInput() {
  library_reader_.reset();
  if (gzip_ != nullptr) gzclose_r(gzip_);
}

std::string_view ArchiveInput::next() {
  if (ended_) return {};
  const std::string_view part = library_reader_ ? decompress() : read_stdin();
  ended_ = part.empty();
  if (const std::size_t last = part.find_last_not_of('\0'); last != std::string_view::npos)
    bytes_before_zeros_ = bytes_ + last + 1;
  bytes_ += part.size();
  head_ += part.substr(0, kEdgeBytes - head_.size());
  tail_ += part.substr(part.size() - std::min(part.size(), kEdgeBytes));
  tail_.erase(0, tail_.size() - std::min(tail_.size(), kEdgeBytes));
  return part;
}

std::string_view ArchiveInput::read_stdin() {
  const ssize_t size = gzip_ == nullptr ? ::read(STDIN_FILENO, buffer_.data(), buffer_.size())
                                        : gzread(gzip_, buffer_.data(), kInputBytes);
  if (size > 0) return {buffer_.data(), static_cast<std::size_t>(size)};
  int error = size < 0 ? Z_ERRNO : Z_OK;
  if (gzip_ != nullptr) gzerror(gzip_, &error);
  if (error == Z_ERRNO) {
    failure_ = std::string("cannot read the archive: ") + strerror(errno);
  } else if (error == Z_BUF_ERROR) {
    failure_ = "the archive is truncated: its gzip stream is incomplete";
  } else if (error != Z_OK) {
    failure_ = "the archive is damaged: its gzip stream is invalid";
  }
  return {};
}

std::string_view ArchiveInput::decompress() {
  int status = ARCHIVE_OK;
  if (!std::exchange(begun_, true)) {
    const auto read = [](::archive*, void* self, const void** data) {
      const std::string_view part = static_cast<ArchiveInput*>(self)->read_stdin();
      *data = part.data();
      return static_cast<la_ssize_t>(part.size());
    };
    status = archive_read_open(library_reader_.get(), this, nullptr, read, nullptr);
    archive_entry* entry = nullptr;
    if (status == ARCHIVE_OK) status = archive_read_next_header(library_reader_.get(), &entry);
  }
  const void* data = nullptr;
  std::size_t size = 0;
  la_int64_t offset = 0;
  while (status == ARCHIVE_OK && size == 0)
    status = archive_read_data_block(library_reader_.get(), &data, &size, &offset);
  if (status == ARCHIVE_OK) return {static_cast<const char*>(data), size};
  if (status != ARCHIVE_EOF && !failure_) {
    const char* const why = archive_error_string(library_reader_.get());
    failure_ = std::string("the archive is truncated or damaged: ") +
               (why != nullptr ? why : "it cannot be decompressed");
  }
  return {};
}

}  // namespace meseta
