// The sources of a Stack are the files that its services file refers to: secrets, scripts and
// templates. A client reads them from disk and records their texts. A master reads them from that
// record, which the client sends.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/stack.hpp"

namespace meseta {

// The texts of source files, keyed by their paths as written in the services file. The script
// `./ship` has the key `ship`, and a file in the mounted folder `www` has a key like
// `www/index.html`.
using SourceTexts = std::map<std::string, std::string>;

inline constexpr std::size_t kMountedFilesMax = 250;
// The maximum total size of a service's mounted files. It is small because each task carries a copy
// of the files.
inline constexpr std::size_t kMountedBytesMax = 1U << 20U;

struct StackSources {
  // Returns the text of the file at `path`. The function need not read more than `size_max` + 1
  // bytes.
  std::function<Result<std::string>(const std::string& path, std::size_t size_max)> text_of;
  // The absolute path of the folder of the services file. Relative paths in `volumes` are resolved
  // against it, and it is never opened. If it is empty, relative volumes are refused.
  std::string folder;
  // Returns true if there is a file at `path`. It is used for files that may be absent, such as
  // scripts.
  std::function<bool(const std::string& path)> has_file;
  // Returns the sorted relative paths of all files under the folder `path`. The function need not
  // list more than kMountedFilesMax + 1 files.
  std::function<std::vector<std::string>(const std::string& path)> files_in;
};

// sources_on_disk() reads files under `folder`, and adds each text that it reads to `record`.
// sources_among() looks files up in `texts`. `record` and `texts` must outlive the result.
[[nodiscard]] StackSources sources_on_disk(const std::string& folder, SourceTexts& record);
[[nodiscard]] StackSources sources_among(const SourceTexts& texts, const std::string& folder);

// Reads the source files of the services and jobs into `stack`, and sets NamedText::secret and
// Template::services. Listings are not changed. An error message begins with the name of the
// service.
[[nodiscard]] Result<void> load_service_sources(services::Stack& stack,
                                                const StackSources& sources);

// Reads the templates of the listings from the disk. `file` is the services file's absolute path.
[[nodiscard]] Result<void> load_listing_templates(services::Stack& stack, const std::string& file);

}  // namespace meseta
