// SharedLibrary is an open library of modules. It is closed when its last user ends.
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
  // A name is searched for in the program's folders of modules, and then where the system looks.
  [[nodiscard]] static Result<std::shared_ptr<SharedLibrary>> open(const LibraryRequest& request);
  SharedLibrary(const SharedLibrary&) = delete;
  SharedLibrary& operator=(const SharedLibrary&) = delete;
  ~SharedLibrary();

  // The descriptor of a module, if this program can use it.
  [[nodiscard]] Result<const ModuleHead*> descriptor(const std::string& name) const;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  SharedLibrary(std::string path, void* handle) : path_(std::move(path)), handle_(handle) {}

  std::string path_;
  void* handle_;
};

}  // namespace meseta
