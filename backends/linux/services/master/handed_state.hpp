// A handed state is the state of a folder's scheduler, as `meseta handover` sends it to a master.
//
// The policy trusts its state, but any client can send these bytes. So they are read within a bound
// of memory, and must have all that the policy relies on. The tasks that it makes of them are
// checked and authorized as those of any framework.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta {

// In services::oldest_encoding_of() the state, and without the listings.
[[nodiscard]] std::string handed_state_bytes(services::State state);
[[nodiscard]] Result<services::State> read_handed_state(std::string_view bytes,
                                                        std::uint32_t encoding);

}  // namespace meseta
