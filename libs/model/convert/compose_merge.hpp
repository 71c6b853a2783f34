// The merge of Compose files is what Docker's Compose makes of ComposeDocuments.
//
// Meseta has no rules for merging. But Compose rewrites and sorts all values, and its result has no
// places. So each value that only one file gives is put back as it was written, and all others get
// the place of the last file that gives them. A new override then changes only what it names.
#pragma once

#include "model/convert/compose_documents.hpp"

namespace meseta::convert {

// Returns nothing if Docker's Compose is not installed.
[[nodiscard]] Result<std::optional<YamlNode>> merged_by_compose(const ComposeDocuments& documents,
                                                                const ForeignFile& file);
// Returns all services and other resources, with the last value of each of their keys. That is the
// project if it needs no merging. Otherwise it is only good for naming the services.
[[nodiscard]] YamlNode without_merging(const ComposeDocuments& documents);

}  // namespace meseta::convert
