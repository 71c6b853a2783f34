// This file has the guarded() wrapper for secret resolvers. Their failures are shown in the task's
// status.
#include <string>
#include <utility>

#include "modules/loader/guards.hpp"

namespace meseta {

namespace {

class GuardedResolver final : public SecretResolver {
 public:
  explicit GuardedResolver(ModuleInstance<SecretResolver> one) : module_(std::move(one)) {}

  [[nodiscard]] Result<std::string> resolve(const SecretRequest& request) const override {
    auto value =
        module_.call("resolve()", [&](auto& resolver) { return resolver.resolve(request); });
    if (value && value->size() > kSecretBytesMax) {
      value = refuse("resolve(): expected at most " + std::to_string(kSecretBytesMax) + " bytes");
    }
    if (!value) return refuse("module '" + module_.name + "': " + value.error().message);
    return value;
  }

 private:
  ModuleInstance<SecretResolver> module_;
};

}  // namespace

std::shared_ptr<SecretResolver> guarded(ModuleInstance<SecretResolver> one) {
  return std::make_shared<GuardedResolver>(std::move(one));
}

}  // namespace meseta
