// The page /masters is the list of all masters, as one of them knows it.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/daemon/election/candidate_report.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// `leader`: its address, or empty.
[[nodiscard]] HttpResponse masters_page(std::vector<CandidateReport> masters,
                                        const std::string& leader, const std::string& why_none);
// Of a master that knows of no others.
[[nodiscard]] HttpResponse lone_master_page(const std::string& address, bool leads);

}  // namespace meseta
