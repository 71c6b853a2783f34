#include "loader/modules.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <set>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "loader/crash_guard.hpp"

namespace meseta {

namespace {

constexpr const char* kLuaModule = "meseta_lua";
constexpr std::array<std::string_view, 2> kBuiltInPolicies{"drf", "random"};

bool is_built_in_policy(std::string_view name) {
  return std::find(kBuiltInPolicies.begin(), kBuiltInPolicies.end(), name) !=
         kBuiltInPolicies.end();
}

tl::unexpected<Refusal> refuse_module(const std::string& name, const std::string& why) {
  return refuse("module '" + name + "': " + why);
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

// Each leader of a simulation would repeat the message.
Modules::Modules()
    : policy_failed_([told = std::make_shared<std::set<std::string>>()](const std::string& policy,
                                                                        const std::string& why) {
        if (!told->insert(policy).second) return;
        std::fprintf(stderr, "meseta: warning: the allocation policy failed, so drf decides: %s\n",
                     why.c_str());
      }) {}

Result<void> Modules::load(std::span<const LibraryRequest> libraries) {
  std::map<std::string, LoadedModule> modules = modules_;
  for (const LibraryRequest& wanted : libraries) {
    const auto library = SharedLibrary::open(wanted);
    if (!library) return tl::unexpected(library.error());
    for (const auto& [name, parameters] : wanted.modules) {
      if (is_built_in_policy(name)) return refuse_module(name, "a built-in policy has this name");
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
  const auto found = modules_.find(name);
  if (found == modules_.end()) {
    std::string known;
    for (const std::string& other : policy_names()) known += other + ", ";
    return refuse("unknown allocation policy " + meseta::quoted(name) + "; expected " + known +
                  "a FILE.lua, or a module that --modules loads");
  }
  if (found->second.is<AllocationPolicy>()) return found->second;
  return refuse_module(name, std::string("its kind is ") + found->second.head->kind +
                                 "; expected the kind " + module_kind_of<AllocationPolicy>);
}

Result<void> Modules::check_policy(const std::string& name) {
  if (is_built_in_policy(name)) return {};
  const auto found = find_policy(name);
  if (!found) return tl::unexpected(found.error());
  const CrashGuard guard("module '" + name + "' crashed in create()");
  const auto policy = make_guarded_policy(*found, policy_failed_);
  if (policy) return {};
  if (is_policy_script(name)) return tl::unexpected(policy.error());  // It names the script.
  return refuse_module(name, policy.error().message);
}

std::shared_ptr<const AllocationPolicyMaker> Modules::policy_maker(const std::string& name) {
  if (is_built_in_policy(name)) return nullptr;
  return std::make_shared<Maker>(*this, name);
}

std::shared_ptr<const std::string> Modules::note_policy_failure() {
  auto note = std::make_shared<std::string>();
  on_policy_failure([note](const std::string&, const std::string& why) {
    if (note->empty()) *note = "the allocation policy failed: " + why;
  });
  return note;
}

Result<std::vector<Modules::Started>> Modules::start_anonymous() const {
  std::vector<Started> started;
  for (const auto& [name, loaded] : modules_) {
    if (!loaded.is<AnonymousModule>()) continue;
    const CrashGuard guard("module '" + name + "' crashed in create()");
    auto instance = loaded.create<AnonymousModule>();
    if (!instance) return refuse_module(name, instance.error().message);
    started.push_back({loaded.shared_library, *std::move(instance)});
  }
  return started;
}

Modules& process_modules() {
  static Modules modules;
  return modules;
}

}  // namespace meseta
