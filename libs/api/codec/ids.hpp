// Ids: which id of the engine does a client's text name? to_string() is the other direction.
#pragma once

#include <string>
#include <string_view>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"

namespace meseta::api {

// Invalid if no master can have given this id.
[[nodiscard]] AgentId agent_id(std::string_view text);
[[nodiscard]] OfferId offer_id(std::string_view text);
// A framework can also choose its id. Such a text gives a number after kEpochMax that is always the
// same; the text itself is in FrameworkInfo. Invalid if the text is empty.
[[nodiscard]] FrameworkId framework_id(std::string_view text);

// What agents of the previous release call this framework: their ids have no cluster.
[[nodiscard]] std::string earlier_framework_id(std::string_view text);

// Refuses anything but 16 bytes. The highest byte is the first. A UUID of zeros is invalid.
[[nodiscard]] Result<Uuid> uuid(std::string_view bytes);
[[nodiscard]] std::string bytes_of(const Uuid& uuid);

}  // namespace meseta::api
