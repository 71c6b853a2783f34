// LoadedModule is a module whose descriptor has passed the checks, together with its parameters.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/base/check.hpp"
#include "modules/loader/module_call.hpp"
#include "modules/loader/shared_library.hpp"
#include "modules/module.hpp"

namespace meseta {

struct LoadedModule {
  std::string name;
  // The module's library, which must outlive every object that the module creates.
  std::shared_ptr<SharedLibrary> shared_library;
  const ModuleHead* head = nullptr;
  ModuleParameters parameters;

  template <class Interface>
  [[nodiscard]] bool is() const {
    return std::string_view(head->kind) == module_kind_of<Interface>;
  }

  // Creates an object of the module, which must implement `Interface`. On success, the pointer is
  // never null.
  template <class Interface>
  [[nodiscard]] Result<std::unique_ptr<Interface>> create() const {
    CHECK(is<Interface>());
    const auto function = reinterpret_cast<const Module<Interface>*>(head)->create;
    if (function == nullptr) return refuse("its descriptor has no create()");
    auto instance = call_module("create()", [&] { return function(parameters); });
    if (instance && *instance == nullptr) return refuse("create() returned null");
    return instance;
  }
};

}  // namespace meseta
