// MesosFlag describes a flag of mesos-master or mesos-agent, and how Meseta handles that flag.
//
// The table has all flags of Mesos 0.20 to 1.11. docs/reference/mesos_flags.md is generated from
// the table.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace meseta::cli {

enum class MesosDaemon : std::uint8_t { Master, Agent };

struct MesosFlag {
  enum class Fate : std::uint8_t {
    Applied,  // The flag sets a Meseta flag.
    Ignored,  // The flag is ignored with a warning, because no task or client depends on it.
    // The flag is an error, because ignoring it would make tasks run differently or give clients
    // more permissions.
    Refused,
  };

  // The flag's name in Mesos, written with `_`, and with `agent` where earlier releases have
  // `slave`.
  std::string_view name;
  Fate fate = Fate::Applied;
  // For an ignored or refused flag, the reason or what to use instead. For an applied flag, an
  // optional remark.
  std::string_view words;
  // The value with which the flag only asks for what Meseta does anyway. Empty if there is no such
  // value.
  std::string_view usual;
  // For an applied flag, the name of the Meseta flag that it sets, written with `-`. Empty if the
  // two flags have the same name.
  std::string_view target;

  [[nodiscard]] std::string meseta_name() const;
};

[[nodiscard]] std::span<const MesosFlag> common_mesos_flags();
// Returns the flags that only this daemon has, without those in common_mesos_flags().
[[nodiscard]] std::span<const MesosFlag> own_mesos_flags(MesosDaemon daemon);

// Returns the daemon's flag that had this name in any Mesos release, or null if there is none.
// `name` may be written with `-` or `_`.
[[nodiscard]] const MesosFlag* find_mesos_flag(MesosDaemon daemon, std::string name);

}  // namespace meseta::cli
