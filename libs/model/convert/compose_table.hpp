// The Compose table says what becomes of each key of the Compose specification, and of each
// default.
//
// The converter's notes and the tables in docs/reference/compose.md are made from it. A test
// compares its keys with the schema of Docker's Compose.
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
  NoEffect,     // The key does nothing in `docker compose up` on Linux either.
  Differs,      // The key gets a note.
  NotEnforced,  // The key restricts a container, and gets a warning, which `ps` shows too.
  MayNotWork,   // The key gets such a warning too.
  Refused,      // The key is an obstacle.
};

// A ComposeCase names a row that holds only for some values, which the converter has to recognize.
enum class ComposeCase : std::uint8_t {
  None,
  OlderMaster,
  Renamed,
  BecomesJob,
  ImageEntrypointStays,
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
  PathOfAgents,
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
  // The paths of keys in a service, separated by blanks. A path of the top level begins with `/`.
  // `*` stands for a name that the user chooses, and `a.{b,c}` for `a.b a.c`. Empty for a default.
  std::string_view keys;
  ComposeMeaning meaning = ComposeMeaning::Same;
  // What the keys become if the meaning is the same, and otherwise what the application notices or
  // what the user can do. A part in braces, such as `{NAME}`, is filled in for each note.
  std::string_view text;
  ComposeCase id = ComposeCase::None;
  std::string_view when = {};  // The values for which a case holds, or the topic of a default.
  bool is_minor = false;       // True if a value that cannot be converted needs no warning.
  bool if_false = false;       // True if the row is about `false`, as the default is `true`.
};

[[nodiscard]] std::span<const ComposeRow> compose_rows();

// Returns the row that holds for the key in general, or null if there is none. A key that only
// contains other keys has a row with the same meaning. The items of a list have the list's path.
[[nodiscard]] const ComposeRow* compose_row_of(const std::string& path);

// Returns the text of the case, with `values` in place of its parts in braces.
[[nodiscard]] std::string text_of(ComposeCase id, std::initializer_list<std::string> values = {});

// Each of these makes the note, the warning or the obstacle of a row. Only an obstacle marks `from`
// as read.
void report(ComposeCase id, const ForeignValue& from,
            std::initializer_list<std::string> values = {});
void report_as(const std::string& path, const ForeignValue& from);
void report_meaning(ComposeMeaning meaning, const std::string& text, const ForeignValue& from);

}  // namespace meseta::convert
