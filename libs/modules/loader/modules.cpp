#include "modules/loader/modules.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <mutex>
#include <set>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "modules/loader/guards.hpp"

namespace meseta {

namespace {

constexpr const char* kLuaModule = "meseta_lua";
constexpr std::array<std::string_view, 2> kBuiltInPolicies{"drf", "random"};
// The names of the built-in authorizer, authenticator and containerizers, which no module may use.
constexpr std::array<std::string_view, 5> kBuiltInParts{"local", "basic", "mesos", "process",
                                                        "docker"};

bool is_built_in_policy(std::string_view name) {
  return std::find(kBuiltInPolicies.begin(), kBuiltInPolicies.end(), name) !=
         kBuiltInPolicies.end();
}

std::unexpected<Refusal> refuse_module(const std::string& name, const std::string& why) {
  return refuse("module '" + name + "': " + why);
}

std::string policy_failure(const std::string& /*policy*/, const std::string& why) {
  return "the allocation policy failed: " + why + "; drf was used instead";
}

std::string module_failure(const std::string& name, const std::string& why) {
  return "module '" + name + "' failed: " + why;
}

// Returns a failure callback that prints only the first warning about each module. Otherwise every
// new leader in a simulation would repeat the warning.
ModuleFailed warn_once(std::string (*sentence)(const std::string&, const std::string&)) {
  struct Told {
    std::mutex mutex;
    std::set<std::string> names;
  };
  return [sentence, warned = std::make_shared<Told>()](const std::string& name,
                                                       const std::string& why) {
    const std::scoped_lock lock(warned->mutex);
    if (!warned->names.insert(name).second) return;
    std::fprintf(stderr, "meseta: warning: %s\n", sentence(name, why).c_str());
  };
}

// Creates and destroys one object of the module, if the module implements one of the listed
// interfaces.
template <class... Interface>
Result<void> create_once(const Modules& modules, const LoadedModule& loaded) {
  Result<void> outcome;
  const auto create = [&]<class One>(const One*) {
    if (loaded.is<One>()) outcome = modules.create<One>(loaded.name).transform([](const auto&) {});
  };
  (create(static_cast<const Interface*>(nullptr)), ...);
  return outcome;
}

}  // namespace

bool is_policy_script(std::string_view name) { return name.ends_with(".lua"); }

class Modules::Maker final : public AllocationPolicyMaker {
 public:
  Maker(Modules& modules, std::string name) : modules_(modules), name_(std::move(name)) {}

  [[nodiscard]] std::unique_ptr<AllocationPolicy> make() const override {
    auto policy = modules_.find_policy(name_).and_then([&](const LoadedModule& found) {
      return make_guarded_policy(found, modules_.policy_failed_);
    });
    if (policy) return *std::move(policy);
    modules_.policy_failed_(name_, policy.error().message);
    return nullptr;
  }

 private:
  Modules& modules_;
  std::string name_;
};

Modules::Modules()
    : policy_failed_(warn_once(policy_failure)), failed_(warn_once(module_failure)) {}

Result<void> Modules::load(std::span<const LibraryRequest> libraries) {
  std::map<std::string, LoadedModule> modules = modules_;
  for (const LibraryRequest& wanted : libraries) {
    const auto library = SharedLibrary::open(wanted);
    TRY(library);
    for (const auto& [name, parameters] : wanted.modules) {
      if (is_built_in_policy(name)) return refuse_module(name, "a built-in policy has this name");
      if (std::count(kBuiltInParts.begin(), kBuiltInParts.end(), name) > 0) {
        return refuse_module(name, "a built-in component has this name");
      }
      const auto head = (*library)->descriptor(name);
      if (!head) return refuse_module(name, head.error().message);
      const LoadedModule& first =
          modules.try_emplace(name, LoadedModule{name, *library, *head, parameters}).first->second;
      if (first.head != *head) {
        return refuse_module(name, "it is in both " + first.shared_library->path() + " and " +
                                       (*library)->path() + "; load it once");
      }
      if (first.parameters != parameters) {
        return refuse_module(name, "it is listed twice with different parameters; list it once");
      }
    }
  }
  modules_ = std::move(modules);
  return {};
}

std::vector<std::string> Modules::policy_names() const {
  std::vector<std::string> names(kBuiltInPolicies.begin(), kBuiltInPolicies.end());
  for (const auto& [name, loaded] : modules_) {
    if (loaded.is<AllocationPolicy>()) names.push_back(name);
  }
  return names;
}

Result<LoadedModule> Modules::find_policy(const std::string& name) {
  if (is_policy_script(name)) {
    if (!lua_.shared_library) {
      const auto library = SharedLibrary::open({.name = kLuaModule});
      if (!library) return refuse("scripts need the Lua module: " + library.error().message);
      const auto head = (*library)->descriptor(kLuaModule);
      if (!head) return refuse_module(kLuaModule, head.error().message);
      lua_ = {.shared_library = *library, .head = *head};
    }
    return LoadedModule{name, lua_.shared_library, lua_.head, {{"script", name}}};
  }
  if (!modules_.contains(name)) {
    std::string known;
    for (const std::string& other : policy_names()) known += other + ", ";
    return refuse("unknown allocation policy " + quote_input(name) + "; expected " + known +
                  "a FILE.lua, or a module that --modules loads");
  }
  return find(name, module_kind_of<AllocationPolicy>);
}

Result<LoadedModule> Modules::find(const std::string& name, std::string_view kind) const {
  const auto found = modules_.find(name);
  if (found == modules_.end()) {
    std::string known;
    for (const auto& [other, loaded] : modules_) {
      if (loaded.head->kind == kind) known += other + " or ";
    }
    return refuse("unknown module " + quote_input(name) + "; expected " + known +
                  "a module of the kind " + std::string(kind) + " that --modules loads");
  }
  if (found->second.head->kind == kind) return found->second;
  return refuse_module(name, std::string("its kind is ") + found->second.head->kind +
                                 "; expected the kind " + std::string(kind));
}

Result<void> Modules::check(const std::string& name) {
  const LoadedModule& loaded = modules_.at(name);
  if (loaded.is<AllocationPolicy>()) return check_policy(name);
  return create_once<AuthorizationPolicy, HttpAuthenticator, IsolatorModule, ContainerizerModule,
                     Hook, ResourceEstimator, QosController, SecretResolver>(*this, loaded);
}

Result<void> Modules::check_policy(const std::string& name) {
  if (is_built_in_policy(name)) return {};
  const auto found = find_policy(name);
  TRY(found);
  const CrashGuard guard("module '" + name + "' crashed in create()");
  const auto policy = make_guarded_policy(*found, policy_failed_);
  if (policy) return {};
  // The error of a script already names the script, so it needs no prefix.
  if (is_policy_script(name)) return std::unexpected(policy.error());
  return refuse_module(name, policy.error().message);
}

std::shared_ptr<const AllocationPolicyMaker> Modules::policy_maker(const std::string& name) {
  if (is_built_in_policy(name)) return nullptr;
  return std::make_shared<Maker>(*this, name);
}

Result<void> Modules::select_authorizer(const std::string& name) {
  authorizer_ = nullptr;
  if (name == "local") return {};
  return create<AuthorizationPolicy>(name).transform(
      [&](auto one) { authorizer_ = guarded(std::move(one)); });
}

std::shared_ptr<const std::string> Modules::note_failure() {
  auto note = std::make_shared<std::string>();
  const auto noting = [note](auto sentence) {
    return [note, sentence](const std::string& name, const std::string& why) {
      if (note->empty()) *note = sentence(name, why);
    };
  };
  on_policy_failure(noting(policy_failure));
  on_failure(noting(module_failure));
  return note;
}

Result<std::vector<ModuleInstance<AnonymousModule>>> Modules::start_anonymous() const {
  std::vector<ModuleInstance<AnonymousModule>> started;
  for (const auto& [name, loaded] : modules_) {
    if (!loaded.is<AnonymousModule>()) continue;
    auto instance = create<AnonymousModule>(name);
    TRY(instance);
    started.push_back(*std::move(instance));
  }
  return started;
}

Modules& process_modules() {
  static Modules modules;
  return modules;
}

}  // namespace meseta
