// Modules is the set of loaded modules, by name.
//
// A program loads them before it reads other options, which then select a module by its name. An
// allocation policy can also be named by the path of a Lua script.
#pragma once

#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "modules/loader/crash_guard.hpp"
#include "modules/loader/guarded_policy.hpp"
#include "modules/loader/loaded_module.hpp"
#include "modules/loader/manifest.hpp"
#include "modules/loader/module_instance.hpp"

namespace meseta {

// Whether the name of an allocation policy is the path of a script.
[[nodiscard]] bool is_policy_script(std::string_view name);

class Modules {
 public:
  Modules();  // Failures go to stderr.

  // Loads all modules, or none. A module that is loaded again must have the same library and
  // parameters. Errors name the module or the library.
  [[nodiscard]] Result<void> load(std::span<const LibraryRequest> libraries);
  [[nodiscard]] const std::map<std::string, LoadedModule>& all() const { return modules_; }

  // A new object of a module, to be guarded(). It must not outlive this object. Ends the process if
  // the module crashes.
  template <class Interface>
  [[nodiscard]] Result<ModuleInstance<Interface>> create(const std::string& name) const;
  // Creates the module once, to show its errors. Anonymous modules are left alone.
  [[nodiscard]] Result<void> check(const std::string& name);
  // The anonymous modules, in the order of their names.
  [[nodiscard]] Result<std::vector<ModuleInstance<AnonymousModule>>> start_anonymous() const;

  // `drf`, `random`, and the modules of the kind `allocator`.
  [[nodiscard]] std::vector<std::string> policy_names() const;
  // Creates the policy once, to show its errors at the start. Ends the process if that crashes.
  [[nodiscard]] Result<void> check_policy(const std::string& name);
  // Null for a built-in policy. The maker must not outlive this object.
  [[nodiscard]] std::shared_ptr<const AllocationPolicyMaker> policy_maker(const std::string& name);

  // Selects the authorizer of all masters and agents of the process. `local` is none.
  [[nodiscard]] Result<void> select_authorizer(const std::string& name);
  [[nodiscard]] const std::shared_ptr<const AuthorizationPolicy>& authorizer() const {
    return authorizer_;
  }

  // Applies to the allocation policies that are made from now on.
  void on_policy_failure(PolicyFailed failed) { policy_failed_ = std::move(failed); }
  // Applies to all other modules. No other thread may call one meanwhile.
  void on_failure(ModuleFailed failed) { failed_ = std::move(failed); }
  // Instead of both, the result gets a sentence about the first failure.
  [[nodiscard]] std::shared_ptr<const std::string> note_failure();

 private:
  class Maker;

  [[nodiscard]] Result<LoadedModule> find(const std::string& name, std::string_view kind) const;
  [[nodiscard]] Result<LoadedModule> find_policy(const std::string& name);

  std::map<std::string, LoadedModule> modules_;
  LoadedModule lua_;  // Without a library until the first script needs it.
  PolicyFailed policy_failed_;
  ModuleFailed failed_;
  std::shared_ptr<const AuthorizationPolicy> authorizer_;
};

// The modules of this process.
[[nodiscard]] Modules& process_modules();

template <class Interface>
Result<ModuleInstance<Interface>> Modules::create(const std::string& name) const {
  const auto found = find(name, module_kind_of<Interface>);
  if (!found) return tl::unexpected(found.error());
  const CrashGuard guard("module '" + name + "' crashed in create()");
  auto object = found->template create<Interface>();
  if (!object) return refuse("module '" + name + "': " + object.error().message);
  return ModuleInstance<Interface>{
      name, found->shared_library, *std::move(object),
      [this](const std::string& which, const std::string& why) { failed_(which, why); }};
}

}  // namespace meseta
