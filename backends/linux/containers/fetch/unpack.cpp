#include "backends/linux/containers/fetch/unpack.hpp"

#include <archive.h>
#include <archive_entry.h>
#include <fcntl.h>
#include <unistd.h>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <memory>
#include <string_view>
#include <vector>

#include "backends/linux/containers/fetch/cache_evictor.hpp"
#include "backends/linux/containers/fetch/check_room.hpp"
#include "backends/linux/containers/fetch/new_file.hpp"
#include "backends/linux/containers/fetch/task_output.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using Archive = std::unique_ptr<archive, decltype(&archive_free)>;

constexpr std::array<std::string_view, 8> kArchives{".tar",  ".tar.gz", ".tgz", ".tar.bz2",
                                                    ".tbz2", ".tar.xz", ".txz", ".zip"};

std::unexpected<Refusal> refuse_entry(const char* name, archive* from) {
  const char* const what = archive_error_string(from);
  const int reason = archive_errno(from);
  // libarchive uses EILSEQ for a damaged archive, so it is not a system error.
  const bool by_system = reason > 0 && reason != EILSEQ;
  return refuse(std::string(name) + ": " + (what != nullptr ? what : "cannot be unpacked") +
                (by_system ? std::string(": ") + strerror(reason) : ""));
}

Archive open_archive(int file) {
  Archive reader(archive_read_new(), archive_free);
  archive_read_support_format_tar(reader.get());
  archive_read_support_format_zip(reader.get());
  archive_read_support_filter_gzip(reader.get());
  archive_read_support_filter_bzip2(reader.get());
  archive_read_support_filter_xz(reader.get());
  archive_read_open_fd(reader.get(), file, 1 << 16);
  return reader;
}

// Writes the data of the current entry, and subtracts their size from `left`. A warning while data
// are copied counts as an error, because it means lost data, as on a full disk. Other warnings are
// harmless.
Result<void> write_entry(archive* reader, archive* disk, const char* name, std::int64_t& left) {
  for (;;) {
    const void* data = nullptr;
    std::size_t size = 0;
    la_int64_t offset = 0;
    const int read = archive_read_data_block(reader, &data, &size, &offset);
    if (read == ARCHIVE_EOF) break;
    if (read < ARCHIVE_OK) return refuse_entry(name, reader);
    left -= static_cast<std::int64_t>(size);
    if (left < 0) return {};
    CacheEvictor::make_room(size);
    if (archive_write_data_block(disk, data, size, offset) < ARCHIVE_OK) {
      return refuse_entry(name, disk);
    }
  }
  if (archive_write_finish_entry(disk) < ARCHIVE_WARN) return refuse_entry(name, disk);
  return {};
}

Result<void> unpack_archive(int file, const std::string& name, std::int64_t bytes_max) {
  const Archive reader = open_archive(file);
  const Archive disk(archive_write_disk_new(), archive_free);
  archive_write_disk_set_options(
      disk.get(), ARCHIVE_EXTRACT_TIME | ARCHIVE_EXTRACT_SECURE_SYMLINKS |
                      ARCHIVE_EXTRACT_SECURE_NODOTDOT | ARCHIVE_EXTRACT_SECURE_NOABSOLUTEPATHS);
  std::int64_t left = bytes_max;
  for (;;) {
    archive_entry* entry = nullptr;
    const int read = archive_read_next_header(reader.get(), &entry);
    if (read == ARCHIVE_EOF) break;
    if (read < ARCHIVE_WARN) return refuse_entry(name.c_str(), reader.get());
    const char* const named = archive_entry_pathname(entry);
    if (named == nullptr) return refuse(name + ": broken archive: a file has no name");
    const std::string place = place_in_sandbox(named);
    const char* const path = place.c_str();
    archive_entry_copy_pathname(entry, path);
    if (const char* const original = archive_entry_hardlink(entry)) {
      archive_entry_copy_hardlink(entry, avoid_output_names(original).c_str());
    }
    CacheEvictor::make_room(kInodeBytes);
    if (archive_write_header(disk.get(), entry) < ARCHIVE_WARN) {
      return refuse_entry(path, disk.get());
    }
    left -= kInodeBytes;
    TRY(write_entry(reader.get(), disk.get(), path, left));
    if (left < 0) {
      return refuse(name + ": content larger than " + std::to_string(bytes_max) + " bytes");
    }
  }
  if (archive_write_close(disk.get()) < ARCHIVE_WARN) {
    return refuse_entry(name.c_str(), disk.get());
  }
  return {};
}

// Decompresses a .gz file with zlib. libarchive is not used, because it would also unpack nested
// archives and accept files that are not compressed.
Result<void> gunzip(int file, const std::string& name, std::int64_t bytes_max) {
  const std::unique_ptr<gzFile_s, decltype(&gzclose_r)> reader(
      gzdopen(fcntl(file, F_DUPFD_CLOEXEC, 0), "r"), gzclose_r);
  if (reader == nullptr || gzdirect(reader.get()) != 0) return refuse(name + ": not a gzip file");
  NewFile unpacked(bytes_max);
  TRY(unpacked.create(place_in_sandbox(name.substr(0, name.size() - 3)), false));
  std::vector<char> data(1 << 16);
  for (;;) {
    const int size = gzread(reader.get(), data.data(), static_cast<unsigned>(data.size()));
    if (size <= 0) break;
    TRY(unpacked.write({data.data(), static_cast<std::size_t>(size)}));
  }
  int error = Z_OK;
  const char* const why = gzerror(reader.get(), &error);
  if (error != Z_OK) return refuse(name + ": " + why);
  return unpacked.commit();
}

}  // namespace

Result<void> unpack(int archive, const std::string& name, std::int64_t bytes_max) {
  lseek(archive, 0, SEEK_SET);
  const auto ends = [&](std::string_view ending) { return name.ends_with(ending); };
  if (std::any_of(kArchives.begin(), kArchives.end(), ends)) {
    return unpack_archive(archive, name, bytes_max);
  }
  if (ends(".gz")) return gunzip(archive, name.substr(name.rfind('/') + 1), bytes_max);
  return {};
}

}  // namespace meseta
