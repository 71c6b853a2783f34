// Modules is the set of loaded modules, by name.
//
// A program loads its modules before it reads its other options, which can then select a module by
// name. An allocation policy can also be selected by the path of a Lua script.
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

// Returns true if the name of an allocation policy is the path of a Lua script, that is, if it ends
// in `.lua`.
[[nodiscard]] bool is_policy_script(std::string_view name);

class Modules {
 public:
  Modules();  // By default, the first failure of each module is printed to stderr.

  // Loads all requested modules, or none of them if there is an error. A module that is already
  // loaded must be requested with the same library and parameters. Error messages name the module
  // or the library.
  [[nodiscard]] Result<void> load(std::span<const LibraryRequest> libraries);
  [[nodiscard]] const std::map<std::string, LoadedModule>& all() const { return modules_; }

  // Creates a new object of the named module. The caller should wrap it with guarded(), and it must
  // not outlive this Modules object. If the module crashes during creation, the process exits.
  template <class Interface>
  [[nodiscard]] Result<ModuleInstance<Interface>> create(const std::string& name) const;
  // Creates and destroys one object of the module, to detect its errors early. Does nothing for
  // anonymous modules.
  [[nodiscard]] Result<void> check(const std::string& name);
  // Creates one object of each anonymous module, in the order of their names.
  [[nodiscard]] Result<std::vector<ModuleInstance<AnonymousModule>>> start_anonymous() const;

  // Returns the names of all allocation policies: `drf`, `random`, and the modules of the kind
  // `allocator`.
  [[nodiscard]] std::vector<std::string> policy_names() const;
  // Creates and destroys the policy once, to detect its errors at startup. If the policy crashes,
  // the process exits.
  [[nodiscard]] Result<void> check_policy(const std::string& name);
  // Returns a factory for the named policy, or null if the policy is built in. The factory must not
  // outlive this object.
  [[nodiscard]] std::shared_ptr<const AllocationPolicyMaker> policy_maker(const std::string& name);

  // Selects the authorizer module for all masters and agents in this process. The name `local`
  // selects no module.
  [[nodiscard]] Result<void> select_authorizer(const std::string& name);
  [[nodiscard]] const std::shared_ptr<const AuthorizationPolicy>& authorizer() const {
    return authorizer_;
  }

  // Sets the callback for failures of allocation policies. It applies only to policies that are
  // created after this call.
  void on_policy_failure(PolicyFailed failed) { policy_failed_ = std::move(failed); }
  // Sets the callback for failures of all modules other than allocation policies. No other thread
  // may call a module during this call.
  void on_failure(ModuleFailed failed) { failed_ = std::move(failed); }
  // Replaces both failure callbacks. The returned string is empty at first, and is set to a
  // description of the first failure that occurs.
  [[nodiscard]] std::shared_ptr<const std::string> note_failure();

 private:
  class Maker;

  [[nodiscard]] Result<LoadedModule> find(const std::string& name, std::string_view kind) const;
  [[nodiscard]] Result<LoadedModule> find_policy(const std::string& name);

  std::map<std::string, LoadedModule> modules_;
  // The module that runs Lua scripts. Its library is loaded when the first script is used.
  LoadedModule lua_;
  PolicyFailed policy_failed_;
  ModuleFailed failed_;
  std::shared_ptr<const AuthorizationPolicy> authorizer_;
};

// Returns the global set of modules that this process has loaded.
[[nodiscard]] Modules& process_modules();

template <class Interface>
Result<ModuleInstance<Interface>> Modules::create(const std::string& name) const {
  const auto found = find(name, module_kind_of<Interface>);
  if (!found) return std::unexpected(found.error());
  const CrashGuard guard("module '" + name + "' crashed in create()");
  auto object = found->template create<Interface>();
  if (!object) return refuse("module '" + name + "': " + object.error().message);
  return ModuleInstance<Interface>{
      name, found->shared_library, *std::move(object),
      [this](const std::string& which, const std::string& why) { failed_(which, why); }};
}

}  // namespace meseta
