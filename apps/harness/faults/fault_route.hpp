// answer_fault_request() serves the HTTP endpoint that `meseta fault` calls. It works without a
// leader.
//
//     GET lists the faults, POST adds the one in its body, DELETE heals all.
#pragma once

#include <string_view>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {
struct Scenario;
}

namespace meseta::harness {

class ExternalFaults;

inline constexpr std::string_view kFaultsPath = "/simulation/faults";

[[nodiscard]] HttpResponse answer_fault_request(const HttpRequest& request, ExternalFaults& faults,
                                                const Scenario& scenario);

}  // namespace meseta::harness
