// Module is the descriptor through which a shared library adds a component to Meseta.
//
// A descriptor is a constant with C linkage, and the name of that symbol is the name of the module.
// docs/modules/cpp.md shows how to write and load a module.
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

// The version of the module interface. It changes whenever a change to Meseta makes previously
// built modules unusable.
inline constexpr const char* kModuleApiVersion = "2";
// Every library of modules contains this text, which ends with the API version. The loader searches
// the library's file for the text, so it can refuse another version without running any code.
[[gnu::used, gnu::retain]] constexpr char kModuleApiMark[] = "Meseta module API 2";

struct ModuleParameter {
  std::string key;
  std::string value;

  friend bool operator==(const ModuleParameter&, const ModuleParameter&) = default;
};
using ModuleParameters = std::vector<ModuleParameter>;

// A module that Meseta never calls. It is created when a daemon starts and destroyed when the
// daemon stops, so it does its work in its constructor, its destructor or its own threads.
class AnonymousModule {
 public:
  AnonymousModule() = default;
  AnonymousModule(const AnonymousModule&) = delete;
  AnonymousModule& operator=(const AnonymousModule&) = delete;
  virtual ~AnonymousModule() = default;
};

// Maps a module interface to the name of its module kind, such as "allocator".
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

// The fields with which every module descriptor begins. The first two fields keep their layout in
// every version of Meseta.
struct ModuleHead {
  static constexpr std::uint64_t kMagic = 0x4d2d61746573654d;  // The bytes of `Meseta-M`.

  std::uint64_t magic = kMagic;
  const char* api_version = kModuleApiVersion;
  // The version of Meseta that the module was built with.
  const char* program_version = MESETA_VERSION;
  const char* kind = nullptr;
  const char* author = nullptr;
  const char* description = nullptr;
  // An optional function that returns true if the module can run in this program. A module that
  // provides it can also be loaded by later versions of Meseta.
  bool (*compatible)() = nullptr;
};

template <class Interface>
struct Module {
  ModuleHead head;
  Result<std::unique_ptr<Interface>> (*create)(const ModuleParameters& parameters) = nullptr;
};

}  // namespace meseta

// Defines the descriptor of a module. The variadic arguments are designated initializers for
// ModuleHead, from `.author` onwards.
#define MESETA_MODULE(name, Interface, create, ...)                                          \
  extern "C" __attribute__((visibility("default"))) const ::meseta::Module<Interface> name { \
    {.kind = ::meseta::module_kind_of<Interface>, __VA_ARGS__}, create                       \
  }
