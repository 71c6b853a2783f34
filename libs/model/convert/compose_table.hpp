// The Compose table says how each key of the Compose specification is converted, and how each
// default of Compose compares with Meseta's.
//
// The converter's notes and the tables in docs/reference/compose.md are generated from this table.
// A test compares the table's keys with the schema of Docker Compose.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "model/convert/foreign_value.hpp"

namespace meseta::convert {

enum class ComposeMeaning : std::uint8_t {
  Same,
  NoEffect,  // The key is ignored, as it is by `docker compose up` on Linux.
  Differs,   // Meseta behaves differently from Compose, so the key gets a note.
  // The key restricts a container, but Meseta does not enforce the restriction. The key gets a
  // warning, which `meseta ps` also shows.
  NotEnforced,
  // The service may not work, because Meseta does not provide what the key asks for. The key gets a
  // warning, which `meseta ps` also shows.
  MayNotWork,
  Refused,  // The key is an obstacle: it blocks the deployment.
};

// A ComposeCase identifies a row of the Compose table that applies only to some values of a key.
// The converter must recognize these values itself and call report().
enum class ComposeCase : std::uint8_t {
  None,
  OlderMaster,
  Renamed,
  BecomesJob,
  ImageEntrypointIsKept,
  RestartsAfterFailure,
  JobIsNotRepeated,
  CheckReplaces,
  CheckHasOneInterval,
  WaitsForHealth,
  WaitsForJob,
  CheckNeedsDependent,
  NameIsTaken,
  ExternalNetwork,
  DefaultBridge,
  PortIsNotPublished,
  FilesAreCopied,
  FolderBecomesVolume,
  HostPath,
  AnonymousVolume,
  UnwrittenVolume,
  VolumeForEachReplica,
  TmpfsOwner,
  TmpfsRestriction,
  DevicePermissions,
  PrivateIpc,
  SecurityProfile,
  ClosedByDriver,
  OneNetwork,
  Unconfined,
  DockerSocket,
  RoutesByLabels,
  LinkIsTaken,
  NameOfReplica,
  OtherNetworkDriver,
  OtherMount,
  AnonymousVolumeIsReadOnly,
  NoImage,
  CommandTooLong,
  SharedNetworkStack,
  PortAddress,
  PortRange,
  FixedAddress,
  ChecksOwnName,
  DockerResolver,
  TooManyFiles,
  NoFiles,
  NoWriter,
  NoKeeper,
  HiddenVolume,
};

struct ComposeRow {
  // The paths of the Compose keys that the row is about, separated by spaces. A path is relative to
  // a service, unless it begins with `/` for the top level. `*` stands for a name that the user
  // chooses, and `a.{b,c}` is short for `a.b a.c`. Empty if the row describes a default.
  std::string_view keys;
  ComposeMeaning meaning = ComposeMeaning::Same;
  // If `meaning` is Same, this lists the Meseta keys that the Compose keys become. Otherwise it
  // describes the effect on the application, or what the user can do. A placeholder in braces, such
  // as `{NAME}`, is filled in for each note.
  std::string_view text;
  ComposeCase id = ComposeCase::None;
  // For a row with a ComposeCase, a description of the values that the row applies to. For a row
  // about a default, the topic of that default.
  std::string_view when = {};
  // True if a value that cannot be converted gets only a note, and no warning.
  bool is_minor = false;
  // True if the key defaults to `true`, so that the row applies when its value is `false`.
  bool if_false = false;
};

[[nodiscard]] std::span<const ComposeRow> compose_rows();

// Returns the general row for the key at `path`, or null if the table does not have the key. A key
// that only contains other keys has a row with ComposeMeaning::Same. The items of a list have the
// path of the list.
[[nodiscard]] const ComposeRow* compose_row_of(const std::string& path);

// Returns the text of the row for `id`, with its placeholders in braces replaced by `values`, in
// order.
[[nodiscard]] std::string text_of(ComposeCase id, std::initializer_list<std::string> values = {});

// These functions record the note, warning or obstacle that a row specifies for the value `from`.
// report() finds the row by its case and report_as() by its path, and report_meaning() takes the
// meaning and the text directly. They mark `from` as read only if they record an obstacle.
void report(ComposeCase id, const ForeignValue& from,
            std::initializer_list<std::string> values = {});
void report_as(const std::string& path, const ForeignValue& from);
void report_meaning(ComposeMeaning meaning, const std::string& text, const ForeignValue& from);

}  // namespace meseta::convert
