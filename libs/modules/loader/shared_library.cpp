#include "modules/loader/shared_library.hpp"

#include <dlfcn.h>

#include <filesystem>

#include "engine/base/try.hpp"
#include "modules/loader/crash_guard.hpp"
#include "modules/loader/descriptor_check.hpp"

namespace meseta {

namespace {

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
  std::string path = library_path(request);
  std::error_code error;
  if (std::filesystem::is_other(path, error)) {  // Opening a pipe would wait for a writer.
    return refuse("cannot open the library: " + path + ": not a file");
  }
  const CrashGuard guard("the library " + path + " crashed while it was being opened");
  void* const handle = dlopen(path.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (handle == nullptr) return refuse(std::string("cannot open the library: ") + dlerror());
  return std::shared_ptr<SharedLibrary>(new SharedLibrary(std::move(path), handle));
}

SharedLibrary::~SharedLibrary() { dlclose(handle_); }

Result<const ModuleHead*> SharedLibrary::descriptor(const std::string& name) const {
  const auto* const head = static_cast<const ModuleHead*>(dlsym(handle_, name.c_str()));
  if (head == nullptr) {
    return refuse(path_ +
                  " has no symbol with this name; expected the name that the library passes to "
                  "MESETA_MODULE");
  }
  const CrashGuard guard("module '" + name + "' crashed while its descriptor was being checked");
  TRY(check_descriptor(*head, MESETA_VERSION));
  return head;
}

}  // namespace meseta
