// Container labels say what the API of Mesos has no field for. Docker has parameters for all but
// the first and the last two. Those for paths and capabilities can be repeated.
#pragma once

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

// As in group_labels.hpp.
inline constexpr const char* kContainerLabelsUri = "/meseta/these-keys-need-a-newer-agent";

}  // namespace meseta::api
