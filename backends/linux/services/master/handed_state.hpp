// A handed state is the state of a state folder's scheduler, in the form in which `meseta handover`
// sends it to a master.
//
// The services policy trusts its state, but any client can send these bytes. So they are decoded
// within a memory limit, and checked for every invariant that the policy relies on. The tasks that
// the policy builds from the state are validated and authorized like the tasks of any framework.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta {

// Encodes `state` for a handover, without its listings. It uses the oldest encoding that can
// represent the state (services::oldest_encoding_of()).
[[nodiscard]] std::string handed_state_bytes(services::State state);
[[nodiscard]] Result<services::State> read_handed_state(std::string_view bytes,
                                                        std::uint32_t encoding);

}  // namespace meseta
