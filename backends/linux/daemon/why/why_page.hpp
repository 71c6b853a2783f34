// why_page() is the answer to the question why a task, a framework or a role receives nothing.
//
//     GET /why?role=R   ?framework_id=F[&role=R]   ?task_id=T[&framework_id=F]
//     {"sentence": "Framework 'web' in role 'eng' receives no offers because ...", "reason": ...}
//
// What the client may not see is unknown to it.
#pragma once

#include <optional>

#include "backends/linux/daemon/pages/master_sources.hpp"
#include "backends/linux/daemon/why/diagnoses.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// The master must be the leader. Nothing if `diagnoses` need more steps: call it again after them.
[[nodiscard]] std::optional<HttpResponse> why_page(const MasterSources& sources,
                                                   const HttpRequest& request,
                                                   const Subject& client, Diagnoses& diagnoses,
                                                   Time now);

}  // namespace meseta
