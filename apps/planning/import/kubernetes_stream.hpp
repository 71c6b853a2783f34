// These functions read a stream of Kubernetes objects, which is JSON or YAML with any number of
// documents. Each document is one object, a `List` or a bare array. Only one object is in memory at
// a time.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/kubernetes_field.hpp"
#include "text/text_stream.hpp"

namespace meseta::planning::kubernetes {

// The kind given to an object from an API server if the object has no `kind` and its fields do not
// reveal the kind.
inline constexpr std::string_view kUnknownKind = "Unknown";

// A callback that receives each object. It also receives each list object, after the list's items.
using ObjectSink = std::function<void(Field object, std::string_view kind)>;

// Returns true if a text that begins with `head` is a stream of Kubernetes objects.
[[nodiscard]] bool has_objects(std::string_view head);

// Returns the sorted paths of the files that contain Kubernetes objects, in `folder` and up to two
// levels below it.
[[nodiscard]] Result<std::vector<std::string>> files_with_objects(const std::string& folder);

// Passes each object in `text` to `sink`. Stops at the first object that has an invalid field. An
// error message begins with `source`.
[[nodiscard]] Result<void> read_objects(TextStream& text, const std::string& source,
                                        const ObjectSink& sink);

}  // namespace meseta::planning::kubernetes
