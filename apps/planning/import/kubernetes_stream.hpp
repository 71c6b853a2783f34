// A stream of objects is JSON or YAML with any number of documents. Each is one object of
// Kubernetes, a `List` or a bare array. Only one object is in memory at a time.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/kubernetes_field.hpp"
#include "text/text_stream.hpp"

namespace meseta::planning::kubernetes {

// Of an object from an API server that has no kind, and whose fields do not tell it.
inline constexpr std::string_view kUnknownKind = "Unknown";

// It gets each list too, after its items.
using ObjectSink = std::function<void(Field object, std::string_view kind)>;

// Whether a text with this beginning is such a stream.
[[nodiscard]] bool has_objects(std::string_view head);

// The files with such streams in and below a folder, in the order of their paths.
[[nodiscard]] Result<std::vector<std::string>> files_with_objects(const std::string& folder);

// It ends at the first object with a refused field. Errors begin with `source`.
[[nodiscard]] Result<void> read_objects(TextStream& text, const std::string& source,
                                        const ObjectSink& sink);

}  // namespace meseta::planning::kubernetes
