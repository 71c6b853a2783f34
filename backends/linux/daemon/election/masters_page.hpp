// The page /masters lists all masters, as far as the answering master knows them.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/daemon/election/candidate_report.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// Returns the page /masters. `leader` is the leader's address. If there is no leader, `leader` is
// empty and `why_none` gives the reason.
[[nodiscard]] HttpResponse masters_page(std::vector<CandidateReport> masters,
                                        const std::string& leader, const std::string& why_none);
// Returns the page /masters for a master that knows of no other masters.
[[nodiscard]] HttpResponse lone_master_page(const std::string& address, bool leads);

}  // namespace meseta
