#include "backends/linux/containers/common/framework_file.hpp"

#include <filesystem>
#include <fstream>
#include <system_error>

#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace fs = std::filesystem;

// The file is not written atomically. After a crash it may be incomplete until the next launch
// writes it again.
void write_framework_file(const SandboxLocation& place, const std::string& description) {
  if (description.empty() || description.size() > kFrameworkBytesMax) return;
  const fs::path file = fs::path(place.work) / "slaves" / place.agent / "frameworks" /
                        encoded_file_name(place.framework) / kFrameworkFile;
  if (read_file(file.string()) == description) return;
  std::ofstream(file) << description << std::flush;
  std::error_code error;
  fs::permissions(file, fs::perms::owner_read | fs::perms::owner_write, error);
}

}  // namespace meseta
