#include "cli/module/module_project.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "cli/flags/flags.hpp"
#include "loader/manifest.hpp"

namespace meseta::cli {

namespace {

// In all texts @NAME@ stands for the name of the module.
constexpr const char* kProjectBuild = R"(cmake_minimum_required(VERSION 3.25)
project(@NAME@ CXX)

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

find_package(meseta REQUIRED COMPONENTS module)
meseta_add_module(@NAME@_library @NAME@.cpp)
set_target_properties(@NAME@_library PROPERTIES OUTPUT_NAME @NAME@)

# The value for --modules.
set(modules "${PROJECT_BINARY_DIR}/modules.json")
file(GENERATE OUTPUT "${modules}" CONTENT [[
{"libraries": [{"file": "$<TARGET_FILE:@NAME@_library>", "modules": [{"name": "@NAME@"}]}]}
]])

enable_testing()
)";

constexpr const char* kAllocatorTests = R"(set(scenario "${PROJECT_SOURCE_DIR}/test.yaml")
add_test(NAME meets_its_goals COMMAND "${meseta_PROGRAM}" run "${scenario}" --modules "${modules}")
add_test(NAME is_deterministic_under_faults
         COMMAND "${meseta_PROGRAM}" check "${scenario}" --modules "${modules}" --seeds 1..10)
)";

constexpr const char* kAllocatorSource = R"(#include "modules/module.hpp"

namespace {

// engine/allocator/allocation_policy.hpp has all decisions that a policy can make.
class Policy final : public meseta::AllocationPolicy {
 public:
  Decisions decisions() const override { return {.rank_client = true}; }

  // The smallest rank comes first: here the role `urgent`, and then the smallest share.
  meseta::Result<meseta::Rank> rank_client(const meseta::PolicyClient& client) override {
    const meseta::Ratio priority{.part = client.role == "urgent" ? 0 : 1};
    return meseta::Rank{{priority, client.share}};
  }
};

meseta::Result<std::unique_ptr<meseta::AllocationPolicy>> create(const meseta::ModuleParameters&) {
  return std::make_unique<Policy>();
}

}  // namespace

MESETA_MODULE(@NAME@, meseta::AllocationPolicy, create, .author = "Your name",
              .description = "Serves the role urgent first.");
)";

constexpr const char* kAllocatorScenario =
    R"(# Does the role `urgent` get the whole cluster while it wants it? With `drf` it gets half.
name: test
duration: 5m

cluster:
  - {name: agent, count: 4, resources: "cpus:4;mem:4096"}

policy:
  allocator: @NAME@

frameworks:
  - name: urgent
    role: urgent
    offers: on_demand
    batch: {tasks: 160, task: {resources: "cpus:1;mem:256"}, duration: 10s}
  - name: other
    role: other
    offers: on_demand
    batch: {tasks: 160, task: {resources: "cpus:1;mem:256"}, duration: 10s}

goals:
  - violations == 0
  - waiting.max < 130s for urgent
)";

constexpr const char* kAnonymousTests = R"(add_test(NAME starts_with_a_daemon
         COMMAND timeout 3 "${meseta_PROGRAM}" master --port 0 --work-dir master --modules "${modules}")
set_tests_properties(starts_with_a_daemon PROPERTIES PASS_REGULAR_EXPRESSION "@NAME@ started.*@NAME@ stopped")
)";

constexpr const char* kAnonymousSource = R"(#include <cstdio>

#include "modules/module.hpp"

namespace {

// Exists as long as the daemon runs.
class Companion final : public meseta::AnonymousModule {
 public:
  Companion() { std::fputs("@NAME@ started\n", stderr); }
  ~Companion() override { std::fputs("@NAME@ stopped\n", stderr); }
};

meseta::Result<std::unique_ptr<meseta::AnonymousModule>> create(const meseta::ModuleParameters&) {
  return std::make_unique<Companion>();
}

}  // namespace

MESETA_MODULE(@NAME@, meseta::AnonymousModule, create, .author = "Your name",
              .description = "Says when a daemon starts and stops.");
)";

}  // namespace

Result<std::vector<ProjectFile>> module_project(const std::string& kind, const std::string& name) {
  const std::string build = kProjectBuild;
  std::vector<ProjectFile> files;
  if (kind == module_kind_of<AllocationPolicy>) {
    files = {{"CMakeLists.txt", build + kAllocatorTests},
             {name + ".cpp", kAllocatorSource},
             {"test.yaml", kAllocatorScenario}};
  } else if (kind == module_kind_of<AnonymousModule>) {
    files = {{"CMakeLists.txt", build + kAnonymousTests}, {name + ".cpp", kAnonymousSource}};
  } else {
    return invalid_value("KIND", kind, "allocator or anonymous");
  }
  if (!is_module_name(name)) {
    return invalid_value("NAME", name, "letters, digits and '_', such as by_priority");
  }
  for (ProjectFile& file : files) boost::replace_all(file.text, "@NAME@", name);
  return files;
}

}  // namespace meseta::cli
