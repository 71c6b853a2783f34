// ModuleInstance is an object that a module has created, with the library that has its code.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "modules/loader/module_call.hpp"
#include "modules/loader/shared_library.hpp"

namespace meseta {

// Reports a failed call that no status or answer shows. Any thread may call it.
using ModuleFailed = std::function<void(const std::string& module, const std::string& why)>;

template <class Interface>
struct ModuleInstance {
  std::string name;
  std::shared_ptr<SharedLibrary> shared_library;  // Before the object, whose destructor is in it.
  std::unique_ptr<Interface> object;
  ModuleFailed failed;

  // `work(object)` returns a Result. Exceptions become refusals.
  template <class Work>
  [[nodiscard]] auto call(const char* function, Work work) const {
    return call_module(function, [&] { return work(*object); });
  }
  // The same, and `failed` is told of a refusal.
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
