#include "backends/linux/containers/pull/unpack_layer.hpp"

#include <archive_entry.h>

#include <cstdint>
#include <utility>

#include "backends/linux/containers/fetch/sha256.hpp"
#include "backends/linux/containers/pull/layer_writer.hpp"
#include "backends/linux/containers/pull/limits.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// PlainBytes decompresses a layer's archive, and counts and hashes the bytes as they are read.
class PlainBytes {
 public:
  // Only gzip and zstd are supported, because images use no other compression. With xz, an archive
  // could choose how much memory the decompressor takes.
  Result<void> open(NextBytes& packed) {
    archive_read_support_filter_gzip(reader_.get());
    archive_read_support_filter_zstd(reader_.get());
    archive_read_support_format_raw(reader_.get());
    archive_entry* entry = nullptr;
    TRY(open_archive(reader_, packed));
    if (archive_read_next_header(reader_.get(), &entry) < ARCHIVE_WARN) {
      return refuse_archive(reader_.get());
    }
    return {};
  }

  Result<std::string_view> next() {
    const void* data = nullptr;
    std::size_t size = 0;
    la_int64_t offset = 0;
    while (size == 0) {
      const int read = archive_read_data_block(reader_.get(), &data, &size, &offset);
      if (read == ARCHIVE_EOF) return std::string_view();
      if (read < ARCHIVE_WARN) return refuse_archive(reader_.get());
    }
    left_ -= static_cast<std::int64_t>(size);
    if (left_ < 0) return refuse("larger than " + std::to_string(kLayerBytesMax) + " bytes");
    const std::string_view part(static_cast<const char*>(data), size);
    hash_.add(part);
    return part;
  }

  std::string digest() { return hash_.digest(); }

 private:
  ArchiveReader reader_{archive_read_new(), archive_free};
  Sha256 hash_;
  std::int64_t left_ = kLayerBytesMax;
};

Result<void> write_files(NextBytes& plain, int folder) {
  const ArchiveReader reader(archive_read_new(), archive_free);
  archive_read_support_format_tar(reader.get());
  TRY(open_archive(reader, plain));
  LayerWriter writer(folder);
  for (std::int64_t files = 0;; ++files) {
    archive_entry* entry = nullptr;
    const int read = archive_read_next_header(reader.get(), &entry);
    if (read == ARCHIVE_EOF) break;
    if (read < ARCHIVE_WARN) return refuse_archive(reader.get());
    if (files == kLayerFilesMax) {
      return refuse("more than " + std::to_string(kLayerFilesMax) + " files");
    }
    TRY(writer.add(reader.get(), entry));
  }
  return writer.finish();
}

}  // namespace

Result<void> unpack_layer(NextBytes packed, const std::string& digest, int folder) {
  PlainBytes plain;
  TRY(plain.open(packed));
  NextBytes next = [&plain] { return plain.next(); };
  TRY(write_files(next, folder));
  for (;;) {  // Read the padding after the end of the tar, because the digest covers it.
    const auto rest = next();
    TRY(rest);
    if (rest->empty()) break;
  }
  const std::string found = plain.digest();
  if (found == digest) return {};
  return refuse("the content has the digest " + found + "; expected " + digest);
}

}  // namespace meseta
