#include "modules/loader/modules.hpp"

#include <dlfcn.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/builders/allocation.hpp"

namespace meseta::modules_test {
namespace {

using ::testing::ElementsAre;
using ::testing::ExitedWithCode;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string path_of(const std::string& library) { return SAMPLE_MODULES "/lib" + library + ".so"; }

LibraryRequest sample(const std::string& name, const std::string& does = "") {
  ModuleRequest request{name, {}};
  if (!does.empty()) request.parameters.push_back({"does", does});
  return {.file = path_of("samples"), .modules = {request}};
}

bool samples_are_open() {
  void* const handle = dlopen(path_of("samples").c_str(), RTLD_NOW | RTLD_NOLOAD);
  return handle != nullptr && dlclose(handle) == 0;
}

class LoadedModules : public ::testing::Test {
 protected:
  LoadedModules() {
    modules_.on_policy_failure([this](const std::string& policy, const std::string& why) {
      failures_.push_back(policy + ": " + why);
    });
  }
  std::string load(const std::vector<LibraryRequest>& libraries) {
    return refusal(modules_.load(libraries));
  }

  Modules modules_;
  std::vector<std::string> failures_;
};

TEST_F(LoadedModules, AreSelectedByNameAndKind) {
  ASSERT_EQ(load({sample("sample"), sample("greeter")}), "");
  EXPECT_THAT(modules_.policy_names(), ElementsAre("drf", "random", "sample"));
  EXPECT_EQ(refusal(modules_.check_policy("sample")), "");
  EXPECT_EQ(refusal(modules_.check_policy("greeter")),
            "module 'greeter': its kind is anonymous; expected the kind allocator");
  EXPECT_EQ(refusal(modules_.check_policy("other")),
            "unknown allocation policy 'other'; expected drf, random, sample, a FILE.lua, or a "
            "module that --modules loads");
  EXPECT_EQ(modules_.start_anonymous()->size(), 1U);
}

TEST_F(LoadedModules, ALibraryMustBeAnElfFile) {
  EXPECT_THAT(load({{.file = "README.md"}}),
              HasSubstr("cannot open the library: ./README.md: invalid ELF header"));
  EXPECT_THAT(load({{.file = "no/such.so"}}),
              HasSubstr("no/such.so: cannot open shared object file"));
  EXPECT_THAT(load({{.name = "no_such"}}),
              HasSubstr("libno_such.so: cannot open shared object file"));
  EXPECT_EQ(load({{.file = "/dev/null"}}), "cannot open the library: /dev/null: not a file");
}

TEST_F(LoadedModules, AHugeFileIsRefusedWithoutBeingRead) {
  const std::string path = ::testing::TempDir() + "huge_" + std::to_string(getpid()) + ".so";
  std::ofstream(path).close();
  std::filesystem::resize_file(path, (1U << 30U) + 1);
  EXPECT_THAT(load({{.file = path}}), HasSubstr(": larger than 1 GiB"));
  std::filesystem::remove(path);
}

// The library aborts when it is loaded. With the magic number and without the API mark, its file
// looks like the file of a module with API version 1.
TEST_F(LoadedModules, NoCodeOfALibraryWithAnOlderApiRuns) {
  const std::string path = ::testing::TempDir() + "older_api_" + std::to_string(getpid()) + ".so";
  std::ofstream(path) << std::ifstream(path_of("crashing_sample")).rdbuf() << "Meseta-M";
  EXPECT_EQ(load({{.file = path}}),
            "cannot open the library: " + path +
                ": it was built for another version of the module API; build it again with this "
                "version of Meseta");
  std::remove(path.c_str());
}

TEST_F(LoadedModules, ALibraryIsFoundInTheFoldersOfTheSystem) {
  const auto library = SharedLibrary::open({.file = "libm.so.6"});
  ASSERT_EQ(refusal(library), "");
  EXPECT_TRUE((*library)->path().ends_with("/libm.so.6")) << (*library)->path();
}

TEST_F(LoadedModules, AnErrorLeavesNothingLoaded) {
  for (const auto& [name, why] :
       {std::pair{"absent", "libsamples.so has no symbol with this name"},
        {"no_module", "the symbol is not a Meseta module"},
        {"malloc", "the symbol is not a Meseta module"},
        {"without_author", "its descriptor has no author"},
        {"from_the_future", "it was built with Meseta 99.0.0, which is newer"},
        {"local", "a built-in component has this name"},
        {"drf", "a built-in policy has this name"}}) {
    const std::string error = load({sample("sample"), sample(name)});
    EXPECT_TRUE(error.starts_with(std::string("module '") + name + "': ")) << error;
    EXPECT_THAT(error, HasSubstr(why));
    EXPECT_TRUE(modules_.all().empty());
    EXPECT_FALSE(samples_are_open());
  }
}

TEST_F(LoadedModules, OneCanBeLoadedTwiceOnlyInTheSameWay) {
  ASSERT_EQ(load({sample("sample"), sample("sample")}), "");
  EXPECT_EQ(load({sample("sample", "throw")}),
            "module 'sample': it is listed twice with different parameters; list it once");
  EXPECT_EQ(load({{.file = path_of("other_samples"), .modules = {{"sample", {}}}}}),
            "module 'sample': it is in both " + path_of("samples") + " and " +
                path_of("other_samples") + "; load it once");
  EXPECT_EQ(modules_.all().size(), 1U);
}

TEST(ModuleCreation, EachFailureIsARefusal) {
  for (const auto& [does, why] :
       {std::pair{"throw in create", "create() threw an exception: no policy"},
        {"throw a number", "create() threw an exception of an unknown type"},
        {"return null", "create() returned null"},
        {"refuse", "the sample refuses"}}) {
    Modules modules;
    ASSERT_TRUE(modules.load(std::vector{sample("sample", does)}));
    EXPECT_EQ(refusal(modules.check_policy("sample")), std::string("module 'sample': ") + why);
  }
}

TEST_F(LoadedModules, ADescriptorNeedsCreate) {
  ASSERT_EQ(load({sample("without_create")}), "");
  EXPECT_EQ(refusal(modules_.check_policy("without_create")),
            "module 'without_create': its descriptor has no create()");
}

TEST_F(LoadedModules, ACrashNamesTheModule) {
  ASSERT_EQ(load({sample("sample", "crash")}), "");
  EXPECT_EXIT(static_cast<void>(modules_.check_policy("sample")), ExitedWithCode(2),
              "^meseta: module 'sample' crashed in create\\(\\) \\(Segmentation fault\\)\n$");
  EXPECT_EXIT(load({{.file = path_of("crashing_sample")}}), ExitedWithCode(2),
              "libcrashing_sample.so crashed while it was being opened \\(Aborted\\)");
}

TEST(ModuleCreation, APolicyKeepsItsLibraryOpen) {
  std::unique_ptr<AllocationPolicy> policy;
  {
    Modules modules;
    ASSERT_TRUE(modules.load(std::vector{sample("sample")}));
    policy = modules.policy_maker("sample")->make();
  }
  EXPECT_TRUE(samples_are_open());
  const Quantities none;
  EXPECT_EQ(policy->rank_client({.held = none, .cluster = none, .share = {1, 3}})->keys[0].whole,
            3);
  policy.reset();
  EXPECT_FALSE(samples_are_open());
}

TEST(ModuleCreation, APolicyThatFailsIsReportedOnceAndDrfDecides) {
  for (const auto& [does, why] :
       {std::pair{"throw", "rank_client() threw an exception: no rank"},
        {"divide by zero", "rank_client() returned a Ratio that is not valid()"},
        {"refuse", "the sample refuses"}}) {
    Modules modules;
    std::vector<std::string> failures;
    modules.on_policy_failure(
        [&](const std::string&, const std::string& what) { failures.push_back(what); });
    ASSERT_TRUE(modules.load(std::vector{sample("sample", does)}));
    Allocation cluster({.batch = std::nullopt, .policy_maker = modules.policy_maker("sample")});
    for (std::uint32_t n = 1; n <= 4; ++n) cluster.agent(n, n == 1 ? "cpus:8" : "cpus:3");
    cluster.framework(1);
    cluster.framework(2);
    EXPECT_THAT(cluster.run(), ElementsAre("1 -> 1", "2 -> 2", "3 -> 2", "4 -> 2"));
    EXPECT_THAT(failures, ElementsAre(why));
  }
}

TEST_F(LoadedModules, BuiltInPoliciesNeedNone) {
  EXPECT_EQ(modules_.policy_maker("drf"), nullptr);
  EXPECT_EQ(refusal(modules_.check_policy("random")), "");
  EXPECT_THAT(failures_, IsEmpty());
}

}  // namespace
}  // namespace meseta::modules_test
