// why_page() produces the page /why, which explains why a task, a framework or a role gets no
// resources.
//
//     GET /why?role=R   ?framework_id=F[&role=R]   ?task_id=T[&framework_id=F]
//     {"sentence": "Framework 'web' in role 'eng' receives no offers because ...", "reason": ...}
//
// Objects that the client may not see are reported as unknown.
#pragma once

#include <optional>

#include "backends/linux/daemon/pages/master_sources.hpp"
#include "backends/linux/daemon/why/diagnoses.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// Returns the response, or nullopt if `diagnoses` needs more steps. In that case, advance
// `diagnoses` until it is finished and call this function again. The master must be the leader.
[[nodiscard]] std::optional<HttpResponse> why_page(const MasterSources& sources,
                                                   const HttpRequest& request,
                                                   const Subject& client, Diagnoses& diagnoses,
                                                   Time now);

}  // namespace meseta
