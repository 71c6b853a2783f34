// convert_marathon_app() converts one Marathon app, in the form that `/v2/apps` accepts or returns,
// into one service.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Converts all keys of the app except its id and its dependencies. Returns false if the whole app
// must be left out.
[[nodiscard]] bool convert_marathon_app(const ForeignValue& from, ServiceDraft& to);

}  // namespace meseta::convert
