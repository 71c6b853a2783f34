// Container labels say what the API of Mesos has no field for. Where Docker has a parameter, the
// label is only for the Mesos containerizer. Those for paths, capabilities and sysctls can be
// repeated.
#pragma once

#include <array>

namespace meseta::api {

// The secret volumes at or below this path are one mount, in which scripts and programs can be run.
inline constexpr const char* kMountLabel = "meseta.mount";
inline constexpr const char* kWorkingFolderLabel = "meseta.working_dir";
inline constexpr const char* kImageUserLabel = "meseta.image_user";  // For a task of root.
inline constexpr const char* kReadOnlyLabel = "meseta.read_only";
inline constexpr const char* kTmpfsLabel = "meseta.tmpfs";            // `PATH:MEGABYTES`
inline constexpr const char* kCapabilityLabel = "meseta.capability";  // It is not confined away.
// `VOLUME/NAME:PATH`, and then `:ro` or `:rw`. The volume is one of the task's role on the root
// disk.
inline constexpr const char* kDataFolderLabel = "meseta.data_folder";
// With the value `true`, a volume that a Docker image declares does not cover a part of a
// persistent volume or of a host path.
inline constexpr const char* kLastingMountsLabel = "meseta.lasting_mounts";

// Each of these has a line for /etc/hosts or /etc/resolv.conf of an image. See service_names.hpp.
inline constexpr const char* kExtraHostLabel = "meseta.extra_host";
inline constexpr const char* kResolverLabel = "meseta.resolver";
// `PATH:PART`: at this path of a data folder, the container sees only the folder PART of it.
inline constexpr const char* kSubpathLabel = "meseta.subpath";
// With the value `true`, `limits.cpus` and `bounding_capabilities` can only lower what the agent
// would give to the task. An agent that does not know this label applies the fields as they are.
inline constexpr const char* kOnlyRestrictsLabel = "meseta.only_restricts";
inline constexpr const char* kNoNewPrivilegesLabel = "meseta.no_new_privileges";
inline constexpr const char* kPidsLimitLabel = "meseta.pids_limit";
inline constexpr const char* kStopSignalLabel = "meseta.stop_signal";
inline constexpr const char* kSysctlLabel = "meseta.sysctl";  // `NAME=VALUE`
// The path on the host of a device, or of a folder of devices, to which the task cannot write.
inline constexpr const char* kReadOnlyDeviceLabel = "meseta.read_only_device";

// As in group_labels.hpp. An older agent names the URI, so each later key has one with its name.
inline constexpr const char* kContainerLabelsUri = "/meseta/these-keys-need-a-newer-agent";
inline constexpr const char* kSubpathUri = "/meseta/subpaths-need-a-newer-agent";
inline constexpr const char* kNoNewPrivilegesUri = "/meseta/no_new_privileges-needs-a-newer-agent";
inline constexpr const char* kPidsLimitUri = "/meseta/pids_limit-needs-a-newer-agent";
inline constexpr const char* kStopSignalUri = "/meseta/stop_signal-needs-a-newer-agent";
inline constexpr const char* kSysctlUri = "/meseta/sysctls-need-a-newer-agent";
inline constexpr const char* kReadOnlyDeviceUri = "/meseta/read-only-devices-need-a-newer-agent";
inline constexpr const char* kNameLabelsUri = "/meseta/extra_hosts-and-dns-need-a-newer-agent";
// This agent skips these URIs.
inline constexpr std::array kKnownContainerUris{
    kContainerLabelsUri, kSubpathUri, kNoNewPrivilegesUri, kPidsLimitUri,
    kStopSignalUri,      kSysctlUri,  kReadOnlyDeviceUri,  kNameLabelsUri};

}  // namespace meseta::api
