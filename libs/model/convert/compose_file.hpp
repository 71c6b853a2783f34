// A Compose file is the text of a project before its variables have their values.
#pragma once

#include "model/convert/conversion.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Replaces the variables in `root`.
[[nodiscard]] Result<StackDraft> convert_compose(YamlNode& root, const ForeignFile& file,
                                                 ForeignNotes& notes);

}  // namespace meseta::convert
