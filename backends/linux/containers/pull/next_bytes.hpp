// NextBytes gives the content of a file part by part, wherever it comes from.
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

// An empty part is the end. A part stays valid until the next call.
using NextBytes = std::function<Result<std::string_view>()>;

// The rest of an open file.
[[nodiscard]] NextBytes bytes_of(Descriptor file);
// All of it. Refused: it has more bytes than that.
[[nodiscard]] Result<std::string> read_all(const NextBytes& next, std::size_t bytes_max);

using ArchiveReader = std::unique_ptr<archive, decltype(&archive_free)>;

// Opens the reader, whose formats are set, on these bytes. They must outlive it.
[[nodiscard]] Result<void> open_archive(const ArchiveReader& reader, NextBytes& next);
// What the library says about its last error.
[[nodiscard]] tl::unexpected<Refusal> refuse_archive(archive* reader);

}  // namespace meseta
