#include "modules/loader/shared_library.hpp"

#include <dlfcn.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <span>
#include <sstream>
#include <vector>

#include "engine/base/try.hpp"
#include "modules/loader/crash_guard.hpp"
#include "modules/loader/descriptor_check.hpp"

namespace meseta {

namespace {

constexpr std::uintmax_t kLibraryBytesMax = 1U << 30U;

// Returns the content of a file, or an empty string if the file cannot be read.
std::string content_of(const std::string& path) {
  std::ostringstream content;
  content << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(content).str();
}

// Returns the folders in which dlopen() searches for a file name without a slash.
std::vector<std::filesystem::path> search_folders() {
  void* const program = dlopen(nullptr, RTLD_LAZY);
  Dl_serinfo size{};
  if (dlinfo(program, RTLD_DI_SERINFOSIZE, &size) != 0) return {};
  std::vector<Dl_serinfo> list(size.dls_size / sizeof(size) + 1, size);
  if (dlinfo(program, RTLD_DI_SERINFO, list.data()) != 0) return {};
  std::vector<std::filesystem::path> folders;
  for (const Dl_serpath& folder : std::span(&list.front().dls_serpath[0], size.dls_cnt)) {
    folders.emplace_back(folder.dls_name);
  }
  return folders;
}

// Returns the path of a library in the system's library folders, or `file` itself if it is not
// found. dlopen() could search too, but the file must be checked before it is loaded.
std::string find_in_system(const std::string& file) {
  if (file.contains('/')) return file;
  std::error_code error;
  for (const std::filesystem::path& folder : search_folders()) {
    if (std::filesystem::exists(folder / file, error)) return (folder / file).string();
  }
  // The cache of ldconfig holds the path of each library that it knows, between two null bytes.
  const std::string cache = content_of("/etc/ld.so.cache");
  const std::size_t name = cache.find('/' + file + '\0');
  return name == std::string::npos ? file : &cache[cache.rfind('\0', name) + 1];
}

std::string library_path(const LibraryRequest& request) {
  if (!request.file.empty()) {
    // dlopen() searches the system's paths for a file name without a slash, but not the current
    // folder. So "./" is added if the file exists there.
    std::error_code error;
    const bool here =
        request.file.find('/') == std::string::npos && std::filesystem::exists(request.file, error);
    return here ? "./" + request.file : request.file;
  }
  std::string file = "lib" + request.name + ".so";
  std::error_code error;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", error).parent_path();
  // Look in the folder where the build puts modules, and then in the folder where they are
  // installed.
  for (const auto& folder : {program / "modules", program.parent_path() / "lib/meseta/modules"}) {
    if (std::filesystem::exists(folder / file, error)) return (folder / file).string();
  }
  return file;
}

}  // namespace

Result<std::shared_ptr<SharedLibrary>> SharedLibrary::open(const LibraryRequest& request) {
  std::string path = find_in_system(library_path(request));
  std::error_code error;
  if (std::filesystem::is_other(path, error)) {  // Opening a pipe would wait for a writer.
    return refuse("cannot open the library: " + path + ": not a file");
  }
  if (std::filesystem::file_size(path, error) > kLibraryBytesMax && !error) {
    return refuse("cannot open the library: " + path + ": larger than 1 GiB");
  }
  if (const auto usable = check_library_file(content_of(path)); !usable) {
    return refuse("cannot open the library: " + path + ": " + usable.error().message);
  }
  const CrashGuard guard("the library " + path + " crashed while it was being opened");
  void* const handle = dlopen(path.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (handle == nullptr) return refuse(std::string("cannot open the library: ") + dlerror());
  return std::shared_ptr<SharedLibrary>(new SharedLibrary(std::move(path), handle));
}

SharedLibrary::~SharedLibrary() { dlclose(handle_); }

Result<const ModuleHead*> SharedLibrary::descriptor(const std::string& name) const {
  const void* const symbol = dlsym(handle_, name.c_str());
  if (symbol == nullptr) {
    return refuse(path_ +
                  " has no symbol with this name; expected the name that the library passes to "
                  "MESETA_MODULE");
  }
  // The symbol may be of any type, such as a function.
  if (reinterpret_cast<std::uintptr_t>(symbol) % alignof(ModuleHead) != 0)
    return refuse(kNotAModule);
  const auto* const head = static_cast<const ModuleHead*>(symbol);
  const CrashGuard guard("module '" + name + "' crashed while its descriptor was being checked");
  TRY(check_descriptor(*head, MESETA_VERSION));
  return head;
}

}  // namespace meseta
