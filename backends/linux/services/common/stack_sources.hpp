// The sources of a Stack are the files that its services file names: secrets, scripts and
// templates. A client takes them from the disk and records them, a master from that record.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/stack.hpp"

namespace meseta {

// Texts by their paths, as the services file writes them. The script `./ship` is `ship`, and a
// file of the mounted folder `www` is `www/index.html`.
using SourceTexts = std::map<std::string, std::string>;

inline constexpr std::size_t kMountedFilesMax = 250;
inline constexpr std::size_t kMountedBytesMax = 1U << 20U;  // They are in each task.

struct StackSources {
  // It need not read more than `size_max` + 1 bytes.
  std::function<Result<std::string>(const std::string& path, std::size_t size_max)> text_of;
  // The absolute folder of the services file, at which relative `volumes` begin. It is never
  // opened. Empty: they are refused.
  std::string folder;
  std::function<bool(const std::string& path)> has_file;  // For scripts, which need not be there.
  // The paths below a folder, sorted. It need not list more than kMountedFilesMax + 1.
  std::function<std::vector<std::string>(const std::string& path)> files_in;
};

// `record` gets each text that is read. It and `texts` must outlive the result.
[[nodiscard]] StackSources sources_on_disk(const std::string& folder, SourceTexts& record);
[[nodiscard]] StackSources sources_among(const SourceTexts& texts, const std::string& folder);

// Puts the texts into the services and jobs, and sets NamedText::secret and Template::services. It
// leaves the listings alone. Errors begin with the name of the service.
[[nodiscard]] Result<void> complete_services(services::Stack& stack, const StackSources& sources);

// Reads the templates of the listings from the disk. `file` is the services file's absolute path.
[[nodiscard]] Result<void> complete_listings(services::Stack& stack, const std::string& file);

}  // namespace meseta
