// MesosFlag is a flag of mesos-master or mesos-agent, and what Meseta makes of it.
//
// The table has all flags of Mesos 0.20 to 1.11. docs/reference/mesos_flags.md is written from it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace meseta::cli {

enum class MesosDaemon : std::uint8_t { Master, Agent };

struct MesosFlag {
  enum class Fate : std::uint8_t {
    Applied,  // It sets a flag of Meseta.
    Ignored,  // With a warning: no task and no client depends on it.
    Refused,  // Without it tasks would run differently, or clients could do more.
  };

  std::string_view name;  // With `_`, and with `agent` where earlier releases have `slave`.
  Fate fate = Fate::Applied;
  std::string_view words;   // What to use instead, or why not. If applied: a remark, or empty.
  std::string_view usual;   // The value that asks for what Meseta does anyway. Empty: none.
  std::string_view target;  // If applied: Meseta's flag, with `-`. Empty: it has the same name.

  [[nodiscard]] std::string meseta_name() const;
};

[[nodiscard]] std::span<const MesosFlag> common_mesos_flags();
// The flags that only this daemon has.
[[nodiscard]] std::span<const MesosFlag> own_mesos_flags(MesosDaemon daemon);

// By its name in any release, with `-` or `_`. Null: the daemon has no such flag.
[[nodiscard]] const MesosFlag* find_mesos_flag(MesosDaemon daemon, std::string name);

}  // namespace meseta::cli
