// Container labels are task labels for container settings that the Mesos API has no field for. If
// Docker has a parameter for a setting, the label applies only to the Mesos containerizer. The
// labels for paths, capabilities and sysctls may be repeated.
#pragma once

#include <array>

namespace meseta::api {

// The value is a path. All secret volumes at or below this path are combined into one mount, from
// which scripts and programs can be executed.
inline constexpr const char* kMountLabel = "meseta.mount";
inline constexpr const char* kWorkingFolderLabel = "meseta.working_dir";
// The user to run as inside the image. Applies only to tasks that are launched as root.
inline constexpr const char* kImageUserLabel = "meseta.image_user";
inline constexpr const char* kReadOnlyLabel = "meseta.read_only";
inline constexpr const char* kTmpfsLabel = "meseta.tmpfs";  // The value is `PATH:MEGABYTES`.
// Adds a capability, which the task keeps even if it is confined.
inline constexpr const char* kCapabilityLabel = "meseta.capability";
// Mounts the folder NAME of the persistent volume VOLUME at PATH. The value is
// `VOLUME/NAME:PATH:ro` or `VOLUME/NAME:PATH:rw`. The volume must belong to the task's role and be
// on the root disk.
inline constexpr const char* kDataFolderLabel = "meseta.data_folder";
// If the value is `true`, a VOLUME that a Docker image declares is not mounted over a part of a
// persistent volume or of a host path.
inline constexpr const char* kPersistentMountsLabel = "meseta.lasting_mounts";

// The value of kExtraHostLabel is a line for the container's /etc/hosts, and the value of
// kResolverLabel is a line for its /etc/resolv.conf. See service_names.hpp.
inline constexpr const char* kExtraHostLabel = "meseta.extra_host";
inline constexpr const char* kResolverLabel = "meseta.resolver";
// The value is `PATH:PART`. The container sees only the subfolder PART of the data folder that is
// mounted at PATH.
inline constexpr const char* kSubpathLabel = "meseta.subpath";
// If the value is `true`, `limits.cpus` and `bounding_capabilities` can only reduce what the agent
// would otherwise give to the task. An agent that does not know this label applies these fields
// unchanged.
inline constexpr const char* kOnlyRestrictsLabel = "meseta.only_restricts";
inline constexpr const char* kNoNewPrivilegesLabel = "meseta.no_new_privileges";
inline constexpr const char* kPidsLimitLabel = "meseta.pids_limit";
inline constexpr const char* kStopSignalLabel = "meseta.stop_signal";
inline constexpr const char* kSysctlLabel = "meseta.sysctl";  // The value is `NAME=VALUE`.
// The value is the host path of a device, or of a folder of devices, that the task must not write
// to.
inline constexpr const char* kReadOnlyDeviceLabel = "meseta.read_only_device";

// A task that needs a newer agent lists one of these fake URIs. An older agent, which would ignore
// the label, fails to fetch the URI and shows it in the error. So each newer setting has its own
// URI, whose text names the setting.
inline constexpr const char* kContainerLabelsUri = "/meseta/these-keys-need-a-newer-agent";
inline constexpr const char* kSubpathUri = "/meseta/subpaths-need-a-newer-agent";
inline constexpr const char* kNoNewPrivilegesUri = "/meseta/no_new_privileges-needs-a-newer-agent";
inline constexpr const char* kPidsLimitUri = "/meseta/pids_limit-needs-a-newer-agent";
inline constexpr const char* kStopSignalUri = "/meseta/stop_signal-needs-a-newer-agent";
inline constexpr const char* kSysctlUri = "/meseta/sysctls-need-a-newer-agent";
inline constexpr const char* kReadOnlyDeviceUri = "/meseta/read-only-devices-need-a-newer-agent";
inline constexpr const char* kNameLabelsUri = "/meseta/extra_hosts-and-dns-need-a-newer-agent";
// The fake URIs that this release of the agent recognizes and does not fetch.
inline constexpr std::array kKnownContainerUris{
    kContainerLabelsUri, kSubpathUri, kNoNewPrivilegesUri, kPidsLimitUri,
    kStopSignalUri,      kSysctlUri,  kReadOnlyDeviceUri,  kNameLabelsUri};

}  // namespace meseta::api
