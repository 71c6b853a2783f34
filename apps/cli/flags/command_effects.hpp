// The effect of a subcommand is the worst damage that it can do to a cluster. One table lists the
// effects of all subcommands, and a test fails if a subcommand is missing from the table. The
// effect decides which safety checks against user mistakes apply to a subcommand.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace meseta::cli {

// The worst damage that a subcommand can do, ordered from the least to the most severe.
enum class Effect : std::uint8_t {
  Harmless,  // The command only reads or adds something, or a copy is kept of whatever it replaces.
  Disrupts,  // The command kills tasks or replaces settings. The user can start or set them again.
  // The command can stop a whole application or remove access to data. At a terminal, it asks for
  // confirmation.
  Ends,
  // The command's only purpose is to delete data. At a terminal, it asks for confirmation, and a
  // script must pass --yes.
  Destroys,
};

// Returns the effect of the subcommand. Returns nothing if the table does not list the subcommand,
// which happens if another program that is built on this library has added it.
[[nodiscard]] std::optional<Effect> effect_of(std::string_view command);
[[nodiscard]] std::vector<std::string_view> commands_with(Effect effect);

}  // namespace meseta::cli
