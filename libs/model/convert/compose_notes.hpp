// The notes of a Compose project are completed after its conversion, so that no key is dropped in
// silence. Each key that the converter has not read gets what its row of the Compose table says.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Marks all of `root` as read. With `writes_warnings`, each service of `stack` gets the warnings
// about its own keys, and about the networks, volumes, secrets and configs that it uses.
void complete_compose_notes(const ForeignValue& root, bool writes_warnings, StackDraft& stack);

}  // namespace meseta::convert
