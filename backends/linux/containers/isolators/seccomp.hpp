// `linux/seccomp` lets a task make only the system calls that its profile allows.
//
// Profiles are files in the format of Docker, in one folder. A task names its profile, has that of
// the agent, or is `unconfined`. A profile also sets no_new_privs, which the kernel requires for a
// filter unless the process is root.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class Seccomp final : public Isolator {
 public:
  // `profile`: of tasks that name none; empty: they run without a profile.
  Seccomp(std::string folder, std::string profile)
      : folder_(std::move(folder)), profile_(std::move(profile)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

  struct Profile {
    std::string name;
    std::string json;
  };
  // None: the container runs without one.
  [[nodiscard]] Result<std::optional<Profile>> profile_of(const ContainerConfig& container) const;

 private:
  std::string folder_;
  std::string profile_;
};

// Compiles the profile to a BPF program for this computer. Some rules depend on the `capabilities`
// of the task; nullopt: nothing is said about them, and those of Docker's containers count. Rules
// about system calls that this computer does not know are left out.
[[nodiscard]] Result<std::string> compile_seccomp_profile(
    std::string_view json, std::optional<std::uint64_t> capabilities);

}  // namespace meseta
