// read_yaml_stream() is the reader of the YAML of other programs. It allows what parse_yaml() does
// not: several documents, any size, deep nesting, tags, and repeated inner keys, of which the last
// counts.
#pragma once

#include <functional>

#include "text/text_stream.hpp"
#include "text/yaml.hpp"

namespace meseta {

using YamlSink = std::function<Result<void>(const YamlNode& node, const YamlNode& document)>;

// `sink` gets each item of a document that is a list or has the list `items`, with the document as
// far as it is read. Then it gets the document, without these. Errors begin with their place.
[[nodiscard]] Result<void> read_yaml_stream(TextStream& text, const Sources& sources,
                                            const YamlSink& sink);

}  // namespace meseta
