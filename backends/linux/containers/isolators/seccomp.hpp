// The isolator `linux/seccomp` lets a task make only the system calls that its profile allows.
//
// Profiles are files in Docker's format, all in one folder. A task names its profile, uses the
// agent's default profile, or is `unconfined`. A profile also sets no_new_privs, because the kernel
// requires that for a filter unless the process is root.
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
  // `folder` holds the profiles. `profile` is the default for tasks that name no profile. If it is
  // empty, such tasks run without a profile.
  Seccomp(std::string folder, std::string profile)
      : folder_(std::move(folder)), profile_(std::move(profile)) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

  struct Profile {
    std::string name;
    std::string json;
  };
  // Reads the profile that applies to `container`. Returns nothing if the container runs without a
  // profile.
  [[nodiscard]] Result<std::optional<Profile>> profile_of(const ContainerConfig& container) const;

 private:
  std::string folder_;
  std::string profile_;
};

// Compiles the profile `json` to a BPF program for this machine. Some rules depend on the task's
// `capabilities`. With nullopt, Docker's default capabilities are assumed. Rules for system calls
// that are unknown on this machine are skipped.
[[nodiscard]] Result<std::string> compile_seccomp_profile(
    std::string_view json, std::optional<std::uint64_t> capabilities);

}  // namespace meseta
