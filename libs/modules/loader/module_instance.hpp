// ModuleInstance is an object that a module has created, together with the library that contains
// its code.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "modules/loader/module_call.hpp"
#include "modules/loader/shared_library.hpp"

namespace meseta {

// A callback that reports a failed module call, for failures that appear in no task status and no
// response. Any thread may call it.
using ModuleFailed = std::function<void(const std::string& module, const std::string& why)>;

template <class Interface>
struct ModuleInstance {
  std::string name;
  // Declared before `object`, so that the library is still loaded when the object's destructor
  // runs.
  std::shared_ptr<SharedLibrary> shared_library;
  std::unique_ptr<Interface> object;
  ModuleFailed failed;

  // Calls `work(*object)`, which must return a Result, and turns any exception into an error.
  // `function` is the name that error messages use.
  template <class Work>
  [[nodiscard]] auto call(const char* function, Work work) const {
    return call_module(function, [&] { return work(*object); });
  }
  // Works like call(), and also reports any error to the callback `failed`.
  template <class Work>
  auto call_reported(const char* function, Work work) const {
    auto result = call_module(function, [&] {
      auto own = work(*object);
      if (!own) own = refuse(function + (": " + own.error().message));
      return own;
    });
    if (!result) failed(name, result.error().message);
    return result;
  }
};

}  // namespace meseta
