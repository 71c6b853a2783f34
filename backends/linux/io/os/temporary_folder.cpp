#include "backends/linux/io/os/temporary_folder.hpp"

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/io/os/folder_tree.hpp"

namespace meseta {

namespace fs = std::filesystem;

Result<std::unique_ptr<TemporaryFolder>> TemporaryFolder::make(const std::string& prefix) {
  std::error_code error;
  std::string path = (fs::temp_directory_path(error) / (prefix + "XXXXXX")).string();
  if (error || mkdtemp(path.data()) == nullptr) {
    return refuse("cannot create a temporary folder: " +
                  (error ? error.message() : strerror(errno)));
  }
  fs::permissions(path, fs::perms::others_exec | fs::perms::group_exec, fs::perm_options::add,
                  error);
  return std::unique_ptr<TemporaryFolder>(new TemporaryFolder(std::move(path)));
}

TemporaryFolder::~TemporaryFolder() { remove_tree(path_); }

}  // namespace meseta
