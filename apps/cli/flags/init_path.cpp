#include "cli/flags/init_path.hpp"

#include <filesystem>
#include <system_error>

namespace meseta::cli {

std::string path_of_init() {
  std::error_code error;
  return (std::filesystem::read_symlink("/proc/self/exe", error).parent_path() / "meseta-init")
      .string();
}

}  // namespace meseta::cli
