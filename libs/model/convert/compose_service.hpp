// The keys of a Compose service that concern no other service and no file are its program, its
// resources, its placement and its updates.
#pragma once

#include "model/convert/compose_values.hpp"

namespace meseta::convert {

// `to` must have its image.
void convert_compose_service(const ForeignValue& from, ServiceDraft& to, const NewerKeys& newer);

// `1g` becomes `1024MB`. A number alone counts bytes.
[[nodiscard]] std::string compose_size(const std::string& text);

}  // namespace meseta::convert
