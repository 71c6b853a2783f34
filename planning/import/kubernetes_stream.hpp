// A stream of objects is JSON or YAML with any number of documents. Each is one object of
// Kubernetes, a `List` or a bare array. Only one object is in memory at a time.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "planning/import/kubernetes_field.hpp"
#include "text/text_stream.hpp"

namespace meseta::planning::kubernetes {

// It gets each list too, after its items.
using ObjectSink = std::function<void(Field object, std::string_view kind)>;

// Whether a text with this beginning is such a stream.
[[nodiscard]] bool has_objects(std::string_view head);

// It ends at the first object with a refused field. Errors begin with `source`.
[[nodiscard]] Result<void> read_objects(TextStream& text, const std::string& source,
                                        const ObjectSink& sink);

}  // namespace meseta::planning::kubernetes
