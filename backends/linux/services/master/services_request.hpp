// A ServicesRequest is the body of a POST below /services, read and checked. Reading depends on
// nothing else, so any thread can do it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/services/master/namespace_change.hpp"

namespace meseta {

// What a client of listings says about itself.
struct ListingClaim {
  std::string client;
  std::string seen;
  std::string applied;
  std::string problem;
};

struct ServicesRequest {
  std::string id;  // Empty: a repetition is another change.
  std::string user;
  bool dry_run = false;
  bool has_listings = false;  // The file has some. The change never does.
  services::Change change;
  services::ChangeFacts facts;
  std::optional<Adoption> handed;  // In place of the change.
};

// Whether this is the last part of a route that takes a ServicesRequest.
[[nodiscard]] bool is_services_verb(std::string_view verb);
[[nodiscard]] Result<ServicesRequest> read_services_request(const std::string& space,
                                                            std::string_view verb,
                                                            const std::string& body);
[[nodiscard]] Result<ListingClaim> read_listing_claim(const std::string& body);

// Whether agents pull this image only if they lack it.
[[nodiscard]] bool pulls_if_missing(const std::string& image, const services::ImageChoice& choice);
// Chooses for the images of which the request says nothing, or not when they are pulled.
void complete_images(ServicesRequest& request, const services::State& state);

}  // namespace meseta
