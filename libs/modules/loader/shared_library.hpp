// SharedLibrary is a loaded shared library that contains modules. The library is unloaded when the
// last reference to this object is released.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "engine/base/result.hpp"
#include "modules/loader/manifest.hpp"
#include "modules/module.hpp"

namespace meseta {

class SharedLibrary {
 public:
  // Loads a library. If the request gives a name instead of a file, the library is searched for in
  // the program's module folders, and then in the system's library paths. A library that was built
  // for another API version is refused before any of its code runs.
  [[nodiscard]] static Result<std::shared_ptr<SharedLibrary>> open(const LibraryRequest& request);
  SharedLibrary(const SharedLibrary&) = delete;
  SharedLibrary& operator=(const SharedLibrary&) = delete;
  ~SharedLibrary();

  // Returns the descriptor of the named module, or an error if the library lacks the module or this
  // program cannot use it.
  [[nodiscard]] Result<const ModuleHead*> descriptor(const std::string& name) const;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  SharedLibrary(std::string path, void* handle) : path_(std::move(path)), handle_(handle) {}

  std::string path_;
  void* handle_;
};

}  // namespace meseta
