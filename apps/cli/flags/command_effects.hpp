// The effect of a subcommand is the worst that it can do to a cluster. One table has the effects of
// all subcommands, and a test fails for a subcommand that the table lacks. The checks that prevent
// slips follow from this table.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace meseta::cli {

// Each effect is worse than the one before it.
enum class Effect : std::uint8_t {
  Harmless,  // The command reads or adds something, or what it replaces is kept.
  Disrupts,  // It kills tasks or replaces settings, which can be started or set again.
  Ends,      // It can end a whole application, or access to data. It asks at a terminal.
  Destroys,  // Its only purpose is to end data. It asks at a terminal, and a script needs --yes.
};

// Returns nothing for a subcommand that a program built on this library has added.
[[nodiscard]] std::optional<Effect> effect_of(std::string_view command);
[[nodiscard]] std::vector<std::string_view> commands_with(Effect effect);

}  // namespace meseta::cli
