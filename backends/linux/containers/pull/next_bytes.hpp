// NextBytes is a function that returns the content of a file part by part, regardless of where the
// file comes from.
#pragma once

#include <archive.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Each call returns the next part, which stays valid until the following call. An empty part means
// the end of the file.
using NextBytes = std::function<Result<std::string_view>()>;

// Returns a NextBytes that reads `file` from its current position.
[[nodiscard]] NextBytes bytes_of(Descriptor file);
// Reads all remaining parts into one string. Fails if there are more than `bytes_max` bytes.
[[nodiscard]] Result<std::string> read_all(const NextBytes& next, std::size_t bytes_max);

using ArchiveReader = std::unique_ptr<archive, decltype(&archive_free)>;

// Opens `reader` on the bytes from `next`, which must outlive the reader. The reader's formats must
// already be set.
[[nodiscard]] Result<void> open_archive(const ArchiveReader& reader, NextBytes& next);
// Returns libarchive's last error for `reader` as a failure.
[[nodiscard]] std::unexpected<Refusal> refuse_archive(archive* reader);

}  // namespace meseta
