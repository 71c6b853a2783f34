// complete_compose_notes() runs after a Compose project has been converted, so that no key is
// dropped silently. Each key that the converter did not read gets the note or warning that its row
// in the Compose table (compose_table.hpp) specifies.
#pragma once

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

// Adds a note or warning for each unread key, and then marks all of `root` as read. If
// `writes_warnings` is true, each service in `stack` also gets a `warnings` key, with the warnings
// about its own keys and about the networks, volumes, secrets and configs that it uses.
void complete_compose_notes(const ForeignValue& root, bool writes_warnings, StackDraft& stack);

}  // namespace meseta::convert
