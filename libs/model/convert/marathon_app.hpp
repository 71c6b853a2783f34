// A Marathon app is one service, as it is sent to `/v2/apps` or returned from there.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// All but its id and its dependencies. False: the whole app is left out.
[[nodiscard]] bool convert_marathon_app(const ForeignValue& from, ServiceDraft& to);

}  // namespace meseta::convert
