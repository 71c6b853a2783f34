// Modules that work, and modules with each fault that a loader must report.
#include <csignal>
#include <cstdio>
#include <ctime>
#include <stdexcept>

#include "modules/module.hpp"

namespace meseta {
namespace {

using MadePolicy = Result<std::unique_ptr<AllocationPolicy>>;

// Its parameter says what it does.
class SamplePolicy final : public AllocationPolicy {
 public:
  explicit SamplePolicy(std::string does) : does_(std::move(does)) {}

  [[nodiscard]] Decisions decisions() const override { return {.rank_client = true}; }

  Result<Rank> rank_client(const PolicyClient& client) override {
    if (does_ == "throw") throw std::runtime_error("no rank");
    if (does_ == "divide by zero") return Rank{{Ratio{.part = 1, .whole = 0}}};
    if (does_ == "read a clock") {
      timespec now{};
      clock_gettime(CLOCK_MONOTONIC, &now);
      return Rank{{Ratio{.part = now.tv_nsec % 97}}};
    }
    return Rank{{client.share}};
  }

 private:
  std::string does_;
};

MadePolicy create_sample(const ModuleParameters& parameters) {
  const std::string does = parameters.empty() ? "" : parameters.front().value;
  if (does == "throw in create") throw std::runtime_error("no policy");
  if (does == "throw a number") throw 7;
  if (does == "return null") return nullptr;
  if (does == "refuse") return refuse("the sample refuses");
  if (does == "crash") std::raise(SIGSEGV);
  return std::make_unique<SamplePolicy>(does);
}

class Greeter final : public AnonymousModule {
 public:
  Greeter() { std::fputs("greeter started\n", stderr); }
  ~Greeter() override { std::fputs("greeter stopped\n", stderr); }
};

Result<std::unique_ptr<AnonymousModule>> create_greeter(const ModuleParameters& parameters) {
  if (!parameters.empty()) return refuse("the greeter takes no parameters");
  return std::make_unique<Greeter>();
}

}  // namespace

MESETA_MODULE(sample, AllocationPolicy, create_sample, .author = "Tests",
              .description = "A policy.");
MESETA_MODULE(greeter, AnonymousModule, create_greeter, .author = "Tests",
              .description = "Greets.");
MESETA_MODULE(without_author, AllocationPolicy, create_sample, .description = "A policy.");
MESETA_MODULE(without_create, AllocationPolicy, nullptr, .author = "Tests", .description = "None.");

#define SAMPLE_SYMBOL(Type, name) extern "C" __attribute__((visibility("default"))) const Type name
SAMPLE_SYMBOL(ModuleHead, from_the_future){
    .program_version = "99.0.0", .kind = "allocator", .author = "Tests", .description = "Later."};
SAMPLE_SYMBOL(ModuleHead, from_the_past){
    .program_version = "0.0.1", .kind = "allocator", .author = "Tests", .description = "Earlier."};
SAMPLE_SYMBOL(ModuleHead, of_unknown_kind){
    .kind = "sorter", .author = "Tests", .description = "Sorts."};
SAMPLE_SYMBOL(ModuleHead, with_older_api){.api_version = "0"};
SAMPLE_SYMBOL(ModuleHead, with_newer_api){.api_version = "99"};
SAMPLE_SYMBOL(ModuleHead, with_invalid_api){.api_version = "latest"};
SAMPLE_SYMBOL(ModuleHead, no_module){.magic = 0};

}  // namespace meseta
