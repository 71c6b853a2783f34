// This file has the guarded() wrappers for isolators and containerizers. Most of their failures are
// shown in the task's status.
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "modules/loader/guards.hpp"

namespace meseta {

namespace {

Result<void> check_setup(const ContainerSetup& setup) {
  const Duration interval = setup.inspect_interval;
  if (interval != Duration{} && (interval < milliseconds(1) || interval > days(1))) {
    return refuse("inspect_interval: expected 0, or 1 ms to 1 day");
  }
  for (const ContainerMount& mount : setup.mounts) {
    if (mount.target.starts_with('/') && (mount.source.empty() || mount.source.starts_with('/'))) {
      continue;
    }
    return refuse("mount at " + quote_input(mount.target) + ": expected absolute paths");
  }
  for (const ContainerSetup::CgroupSetting& setting : setup.cgroups) {
    if (!setting.file.empty() && setting.file.find('/') == std::string::npos) continue;
    return refuse("cgroup file " + quote_input(setting.file) + ": expected a name without '/'");
  }
  return check_variables(setup.environment);
}

Result<void> check_launch(const ContainerizerModule::Launch& launch) {
  if (launch.command.empty() || !launch.command.front().starts_with('/')) {
    // A relative path is refused, because the task could put its own program with that name into
    // its sandbox.
    return refuse("prepare(): expected a command that begins with an absolute path");
  }
  return check_setup(launch.setup);
}

template <class Interface>
class GuardedContainers : public Interface {
 public:
  explicit GuardedContainers(ModuleInstance<Interface> one) : module_(std::move(one)) {}

  Result<void> create(const ContainerPlace& container) const final {
    return module_.call("create()", [&](auto& impl) { return impl.create(container); });
  }
  Result<std::optional<std::string>> inspect(const ContainerPlace& container) const final {
    return module_.call_reported("inspect()", [&](auto& impl) { return impl.inspect(container); });
  }
  Result<void> clean_up(const ContainerPlace& container) const final {
    return module_.call("clean_up()", [&](auto& impl) { return impl.clean_up(container); });
  }

 protected:
  template <class Check>
  [[nodiscard]] auto prepare_checked(const NewContainer& container, Check check) const {
    auto setup = module_.call("prepare()", [&](auto& impl) { return impl.prepare(container); });
    if (!setup) return setup;
    if (const Result<void> valid = check(*setup); !valid) setup = std::unexpected(valid.error());
    return setup;
  }

 private:
  ModuleInstance<Interface> module_;
};

class GuardedIsolator final : public GuardedContainers<IsolatorModule> {
 public:
  using GuardedContainers::GuardedContainers;

  [[nodiscard]] Result<ContainerSetup> prepare(const NewContainer& container) const override {
    return prepare_checked(container, check_setup);
  }
};

class GuardedContainerizer final : public GuardedContainers<ContainerizerModule> {
 public:
  using GuardedContainers::GuardedContainers;

  [[nodiscard]] Result<std::optional<Launch>> prepare(
      const NewContainer& container) const override {
    return prepare_checked(container, [](const std::optional<Launch>& launch) {
      return launch ? check_launch(*launch) : Result<void>();
    });
  }
};

}  // namespace

std::shared_ptr<IsolatorModule> guarded(ModuleInstance<IsolatorModule> one) {
  return std::make_shared<GuardedIsolator>(std::move(one));
}

std::shared_ptr<ContainerizerModule> guarded(ModuleInstance<ContainerizerModule> one) {
  return std::make_shared<GuardedContainerizer>(std::move(one));
}

}  // namespace meseta
