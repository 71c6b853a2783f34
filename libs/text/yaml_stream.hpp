// read_yaml_stream() reads YAML that other programs have written. Unlike parse_yaml(), it allows
// several documents, any size, deep nesting and tags. It also allows repeated keys in inner maps,
// where the last value counts.
#pragma once

#include <functional>

#include "text/text_stream.hpp"
#include "text/yaml.hpp"

namespace meseta {

using YamlSink = std::function<Result<void>(const YamlNode& node, const YamlNode& document)>;

// Parses the stream and passes its nodes to `sink`. If a document is a list, or has a list under
// the key `items`, `sink` is first called for each item, together with the part of the document
// read so far. Then `sink` is called for the document itself, without those items. Error messages
// begin with the position of the error.
[[nodiscard]] Result<void> read_yaml_stream(TextStream& text, const Sources& sources,
                                            const YamlSink& sink);

}  // namespace meseta
