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

#include "loader/guarded_policy.hpp"
#include "loader/loaded_module.hpp"
#include "loader/manifest.hpp"

namespace meseta {

// Whether the name of an allocation policy is the path of a script.
[[nodiscard]] bool is_policy_script(std::string_view name);

class Modules {
 public:
  // An anonymous module that runs.
  struct Started {
    std::shared_ptr<SharedLibrary> shared_library;
    std::unique_ptr<AnonymousModule> instance;
  };

  Modules();  // Failures of policies go to stderr.

  // Loads all modules, or none. A module that is loaded again must have the same library and
  // parameters. Errors name the module or the library.
  [[nodiscard]] Result<void> load(std::span<const LibraryRequest> libraries);
  [[nodiscard]] const std::map<std::string, LoadedModule>& all() const { return modules_; }

  // `drf`, `random`, and the modules of the kind `allocator`.
  [[nodiscard]] std::vector<std::string> policy_names() const;
  // Creates the policy once, to show its errors at the start. Ends the process if that crashes.
  [[nodiscard]] Result<void> check_policy(const std::string& name);
  // Null for a built-in policy. The maker must not outlive this object.
  [[nodiscard]] std::shared_ptr<const AllocationPolicyMaker> policy_maker(const std::string& name);
  // Applies to the policies that are made from now on.
  void on_policy_failure(PolicyFailed failed) { policy_failed_ = std::move(failed); }
  // Instead, the result gets a sentence about the first failure.
  [[nodiscard]] std::shared_ptr<const std::string> note_policy_failure();

  // Creates the anonymous modules in the order of their names. Ends the process if that crashes.
  [[nodiscard]] Result<std::vector<Started>> start_anonymous() const;

 private:
  class Maker;

  [[nodiscard]] Result<LoadedModule> find_policy(const std::string& name);

  std::map<std::string, LoadedModule> modules_;
  LoadedModule lua_;  // Without a library until the first script needs it.
  PolicyFailed policy_failed_;
};

// The modules of this process.
[[nodiscard]] Modules& process_modules();

}  // namespace meseta
