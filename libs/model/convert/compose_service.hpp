// The keys of a Compose service that concern no other service and no file are its program, ports,
// health check, resources and placement.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// `to` must have its image.
void convert_compose_service(const ForeignValue& from, ServiceDraft& to);

// `1g` becomes `1024MB`. A number alone counts bytes.
[[nodiscard]] std::string compose_size(const std::string& text);

}  // namespace meseta::convert
