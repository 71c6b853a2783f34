// This file parses the id texts that clients send into the engine's ids. to_string() converts an id
// back into text.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"

namespace meseta::api {

// agent_id() and offer_id() return an invalid id if no master can have assigned `text`.
[[nodiscard]] AgentId agent_id(std::string_view text);
[[nodiscard]] OfferId offer_id(std::string_view text);
// Parses a framework id, or returns an invalid id if `text` is empty. A framework may also choose
// its own id. Such a text is hashed to a stable id with an epoch above kEpochMax, and the text
// itself is kept in FrameworkInfo.
[[nodiscard]] FrameworkId framework_id(std::string_view text);

// Returns the id under which agents of the previous release know this framework. Their ids do not
// include the cluster id.
[[nodiscard]] std::string earlier_framework_id(std::string_view text);

// Parses a UUID from exactly 16 bytes, most significant byte first. Fails for any other length, and
// if all bytes are zero.
[[nodiscard]] Result<Uuid> uuid(std::string_view bytes);
[[nodiscard]] std::string bytes_of(const Uuid& uuid);

}  // namespace meseta::api
