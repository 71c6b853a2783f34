// Module is the descriptor by which a shared library adds a component to Meseta.
//
// It is a constant with C linkage, whose name is the name of the module. docs/modules/cpp.md
// shows how to write and load one.
//
//     meseta::Result<std::unique_ptr<meseta::AllocationPolicy>> create(
//         const meseta::ModuleParameters& parameters);
//
//     MESETA_MODULE(by_age, meseta::AllocationPolicy, create,
//                   .author = "Platform team", .description = "Older frameworks come first.");
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "engine/allocator/allocation_policy.hpp"
#include "engine/authorizer/authorization_policy.hpp"
#include "engine/base/result.hpp"
#include "modules/containers.hpp"
#include "modules/hook.hpp"
#include "modules/http_authenticator.hpp"
#include "modules/oversubscription.hpp"
#include "modules/secret_resolver.hpp"

namespace meseta {

// Changes whenever a module that was built before could no longer be called.
inline constexpr const char* kModuleApiVersion = "1";

struct ModuleParameter {
  std::string key;
  std::string value;

  friend bool operator==(const ModuleParameter&, const ModuleParameter&) = default;
};
using ModuleParameters = std::vector<ModuleParameter>;

// A module that is never called. It is created when a daemon starts, and destroyed when it stops.
class AnonymousModule {
 public:
  AnonymousModule() = default;
  AnonymousModule(const AnonymousModule&) = delete;
  AnonymousModule& operator=(const AnonymousModule&) = delete;
  virtual ~AnonymousModule() = default;
};

// The name of the kind of modules that implement an interface.
template <class Interface>
inline constexpr const char* module_kind_of = nullptr;
template <>
inline constexpr const char* module_kind_of<AllocationPolicy> = "allocator";
template <>
inline constexpr const char* module_kind_of<AuthorizationPolicy> = "authorizer";
template <>
inline constexpr const char* module_kind_of<HttpAuthenticator> = "authenticator";
template <>
inline constexpr const char* module_kind_of<IsolatorModule> = "isolator";
template <>
inline constexpr const char* module_kind_of<ContainerizerModule> = "containerizer";
template <>
inline constexpr const char* module_kind_of<Hook> = "hook";
template <>
inline constexpr const char* module_kind_of<ResourceEstimator> = "estimator";
template <>
inline constexpr const char* module_kind_of<QosController> = "qos_controller";
template <>
inline constexpr const char* module_kind_of<AnonymousModule> = "anonymous";
template <>
inline constexpr const char* module_kind_of<SecretResolver> = "secret_resolver";

// What all descriptors begin with. The first two fields are the same in every version.
struct ModuleHead {
  static constexpr std::uint64_t kMagic = 0x4d2d61746573654d;  // `Meseta-M`

  std::uint64_t magic = kMagic;
  const char* api_version = kModuleApiVersion;
  const char* program_version = MESETA_VERSION;  // Of the Meseta that it was built with.
  const char* kind = nullptr;
  const char* author = nullptr;
  const char* description = nullptr;
  // Whether it can run here. With this function it can also be loaded by later versions of Meseta.
  bool (*compatible)() = nullptr;
};

template <class Interface>
struct Module {
  ModuleHead head;
  Result<std::unique_ptr<Interface>> (*create)(const ModuleParameters& parameters) = nullptr;
};

}  // namespace meseta

// Defines the descriptor. The last arguments are fields of ModuleHead, from `.author` on.
#define MESETA_MODULE(name, Interface, create, ...)                                          \
  extern "C" __attribute__((visibility("default"))) const ::meseta::Module<Interface> name { \
    {.kind = ::meseta::module_kind_of<Interface>, __VA_ARGS__}, create                       \
  }
