#include "backends/linux/containers/pull/next_bytes.hpp"

#include <cerrno>
#include <cstring>
#include <utility>
#include <vector>

#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kPart = 1U << 18U;  // The number of bytes that are read at a time.

la_ssize_t read_part(archive* reader, void* context, const void** data) {
  const Result<std::string_view> part = (*static_cast<NextBytes*>(context))();
  if (!part) {
    archive_set_error(reader, EIO, "%s", part.error().message.c_str());
    return ARCHIVE_FATAL;
  }
  *data = part->data();
  return static_cast<la_ssize_t>(part->size());
}

}  // namespace

NextBytes bytes_of(Descriptor file) {
  struct Open {
    Descriptor file;
    std::vector<char> part = std::vector<char>(kPart);
  };
  const auto open = std::make_shared<Open>(Open{std::move(file)});
  return [open]() -> Result<std::string_view> {
    const ssize_t size = read(open->file.get(), open->part.data(), open->part.size());
    if (size < 0) return refuse(strerror(errno));
    return std::string_view(open->part.data(), static_cast<std::size_t>(size));
  };
}

Result<std::string> read_all(const NextBytes& next, std::size_t bytes_max) {
  std::string all;
  for (;;) {
    const auto part = next();
    TRY(part);
    if (part->empty()) return all;
    if (all.size() + part->size() > bytes_max) {
      return refuse("larger than " + std::to_string(bytes_max) + " bytes");
    }
    all += *part;
  }
}

Result<void> open_archive(const ArchiveReader& reader, NextBytes& next) {
  const int opened = archive_read_open(reader.get(), &next, nullptr, read_part, nullptr);
  if (opened < ARCHIVE_WARN) return refuse_archive(reader.get());
  return {};
}

std::unexpected<Refusal> refuse_archive(archive* reader) {
  const char* const why = archive_error_string(reader);
  return refuse(why == nullptr ? "not an archive" : why);
}

}  // namespace meseta
