// These functions merge ComposeDocuments into one project, by running Docker Compose.
//
// Meseta has no merging rules of its own. However, Docker Compose rewrites and sorts all values,
// and its output does not say where a value came from. Therefore, each value that only one file
// sets is restored as it was written, and every other value gets the position in the last file that
// sets it. As a result, a new override file changes only the values that it sets.
#pragma once

#include "model/convert/compose_documents.hpp"

namespace meseta::convert {

// Returns the project as Docker Compose merges it, or nullopt if Docker Compose is not installed.
[[nodiscard]] Result<std::optional<YamlNode>> merged_by_compose(const ComposeDocuments& documents,
                                                                const ForeignFile& file);
// Combines the documents without Docker Compose: returns all services and other resources, each
// with the last value that any file gives to each key. If the project needs no merging, the result
// is the exact project. Otherwise, the result is only reliable for the names of the services.
[[nodiscard]] YamlNode without_merging(const ComposeDocuments& documents);

}  // namespace meseta::convert
