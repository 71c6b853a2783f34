// A ServicesRequest is the parsed and validated body of a POST to a route under /services. Parsing
// uses no shared state, so any thread can do it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/services/master/namespace_change.hpp"

namespace meseta {

// The request with which a client of listings reports its progress: the revisions of the addresses
// that it has seen and applied, and any problem.
struct ListingClaim {
  std::string client;
  std::string seen;
  std::string applied;
  std::string problem;
};

struct ServicesRequest {
  // The id by which a repeated request is recognized. If empty, a repeated request is a new change.
  std::string id;
  std::string user;
  bool dry_run = false;
  // True if the services file has listings. They are removed from `change`, because a master does
  // not write listings.
  bool has_listings = false;
  services::Change change;
  services::ChangeFacts facts;
  // The services that `meseta handover` has sent. If set, `change` is not used.
  std::optional<Adoption> handed;
};

// Returns true if a POST to /services/NAMESPACE/`verb` takes a ServicesRequest.
[[nodiscard]] bool is_services_verb(std::string_view verb);
[[nodiscard]] Result<ServicesRequest> read_services_request(const std::string& space,
                                                            std::string_view verb,
                                                            const std::string& body);
[[nodiscard]] Result<ListingClaim> read_listing_claim(const std::string& body);

// Returns true if agents pull this image only when they do not have it yet.
[[nodiscard]] bool pulls_if_missing(const std::string& image, const services::ImageChoice& choice);
// Fills in `request.facts.images` with a pull policy for each image that the change deploys. If the
// request names no policy, a service that pulls only missing images keeps doing so, and other
// services always pull.
void complete_images(ServicesRequest& request, const services::State& state);

}  // namespace meseta
