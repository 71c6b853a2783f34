#include "harness/faults/fault_route.hpp"

#include <string>

#include "backends/linux/io/net/media_types.hpp"
#include "engine/resources/compact_json.hpp"
#include "harness/faults/external_faults.hpp"
#include "model/reader/external_section.hpp"
#include "model/scenario/external_kinds.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kFaultBytesMax = 4'096;

std::string listed_fault_json(const ExternalFaults::Listed& one) {
  constexpr const char* kStages[] = {"waiting", "due", "armed", "active", "over", "dropped"};
  return json_object({{"kind", json_quoted(kind_name(one.fault))},
                      {"state", json_quoted(kStages[static_cast<std::size_t>(one.stage)])},
                      {"description", json_quoted(describe_fault(one.fault))}});
}

HttpResponse add_fault(const HttpRequest& request, ExternalFaults& faults,
                       const Scenario& scenario) {
  // Requiring JSON prevents cross-site requests, because a browser sends this content type to
  // another site only after a CORS preflight.
  if (const auto encoding = encoding_of(request); !encoding || *encoding != api::Encoding::Json) {
    return refused(415, "Expected a fault with the Content-Type application/json");
  }
  if (request.body.size() > kFaultBytesMax) {
    return refused(413, "Expected a fault of at most " + std::to_string(kFaultBytesMax) + " bytes");
  }
  const auto fault = read_external_fault(request.body, scenario);
  if (!fault) return refused(400, fault.error().message);
  if (const auto added = faults.add(*fault); !added) return refused(409, added.error().message);
  return json_response(listed_fault_json(faults.list().back()));
}

}  // namespace

HttpResponse answer_fault_request(const HttpRequest& request, ExternalFaults& faults,
                                  const Scenario& scenario) {
  if (request.method == "POST") return add_fault(request, faults, scenario);
  if (request.method == "DELETE") {
    faults.heal();
  } else if (request.method != "GET") {
    return wrong_method(request, "GET, POST, DELETE");
  }
  return json_response(json_object({{"faults", json_array(faults.list(), listed_fault_json)}}));
}

}  // namespace meseta::harness
