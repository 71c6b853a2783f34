#include "planning/import/kubernetes_stream.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>

#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"
#include "text/page_values.hpp"
#include "text/yaml_stream.hpp"

namespace meseta::planning::kubernetes {

namespace {

static_assert(TextStream::kPadding >= simdjson::SIMDJSON_PADDING);

constexpr std::size_t kObjectBytesMax = 64U << 20U;
constexpr int kFolderDepthMax = 2;
constexpr std::size_t kUnfinished = std::string_view::npos;

std::string_view skip_leading(std::string_view text, std::string_view characters) {
  return text.substr(std::min(text.size(), text.find_first_not_of(characters)));
}

// Returns the length of the JSON value at the start of `text`, or kUnfinished if the value is
// incomplete. The value is not validated here, because simdjson parses it later.
std::size_t value_length(std::string_view text) {
  static constexpr auto kSteps = [] {
    std::array<int, 256> steps{};
    steps['{'] = steps['['] = 1;
    steps['}'] = steps[']'] = -1;
    return steps;
  }();
  if (text.find_first_of("{[\"") != 0) return text.find_first_of(",]} \t\r\n");
  int depth = 0;
  // A mask that has all bits set inside a string, and is 0 outside. A branch for each quote would
  // take most of the loop's time.
  int in_text = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte == '\\') [[unlikely]] {
      ++i;
      continue;
    }
    in_text ^= -static_cast<int>(byte == '"');
    depth += kSteps[byte] & ~in_text;
    if ((depth | in_text) == 0) return i + 1;
  }
  return kUnfinished;
}

// Returns true if the text is JSON. YAML can begin with a bracket too, so this also requires a
// quoted key.
bool is_json(std::string_view head) {
  head = skip_leading(head, "[ \t\r\n");
  return head.starts_with('{') && skip_leading(head.substr(1), " \t\r\n").starts_with('"');
}

// Records an error if `kind` is malformed, or is a misspelling of a well-known kind, such as `pod`.
// Otherwise, such an object would be skipped like a custom resource.
void check_spelling(Field kind) {
  const std::string_view text = kind.text();
  const auto is_letter = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-'; };
  if (!std::all_of(text.begin(), text.end(), is_letter)) kind.refuse("a kind such as Pod");
  for (const std::string_view known :
       {"Pod", "Node", "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob",
        "PodDisruptionBudget", "ResourceQuota", "LimitRange"}) {
    if (text == known) return;
    if (same_word(text, known)) kind.refuse(known);
  }
}

// Infers an object's kind from fields that the API server always sets. Support bundles need this,
// because they contain bare arrays of objects without `kind`.
std::string_view kind_by_fields(Field object) {
  const Field spec = object["spec"];
  if (object["status"]["desiredNumberScheduled"]) return "DaemonSet";
  if (object["status"]["disruptionsAllowed"]) return "PodDisruptionBudget";
  if (object["provisioner"]) return "StorageClass";
  for (const auto& [key, kind] : {std::pair("podManagementPolicy", "StatefulSet"),
                                  {"backoffLimit", "Job"},
                                  {"strategy", "Deployment"},
                                  {"persistentVolumeReclaimPolicy", "PersistentVolume"},
                                  {"accessModes", "PersistentVolumeClaim"},
                                  {"limits", "LimitRange"},
                                  {"finalizers", "Namespace"}}) {
    if (spec[key]) return kind;
  }
  return spec["template"] && spec["selector"]["matchLabels"] ? "ReplicaSet" : kUnknownKind;
}

// Returns the object's kind. `list` is the kind of the enclosing list, which is needed because the
// API server omits `kind` from the items of a list such as `NodeList`.
std::string_view kind_of(Field object, std::string_view list) {
  check_spelling(object["kind"]);
  if (const std::string_view own = object["kind"].text(); !own.empty()) return own;
  if (list != "List" && list.ends_with("List")) return list.substr(0, list.size() - 4);
  if (object["items"]) return "List";
  if (object["spec"]["containers"]) return "Pod";
  if (object["spec"]["hard"]) return "ResourceQuota";
  if (object["status"]["allocatable"] || object["status"]["capacity"]["cpu"]) return "Node";
  if (object["metadata"]["uid"]) return kind_by_fields(object);
  object["kind"].refuse("a kind such as Pod");
  return "";
}

Result<void> pass_object(Json json, std::string_view list, const ObjectSink& sink) {
  std::string error;
  const Field object(json, error);
  if (!object) return {};
  const std::string_view kind = kind_of(object, list);
  if (kind.ends_with("List")) {
    for (const Field item : object["items"].items()) TRY(pass_object(item.json(), kind, sink));
  }
  if (error.empty()) sink(object, kind);
  if (error.empty()) return {};
  const std::string name = text_in(json, "/metadata/name");
  if (!name.empty()) return refuse(quote_input(name) + ": " + error);
  return refuse(kind.empty() ? error : "a " + std::string(kind) + ": " + error);
}

// Reads Kubernetes objects from a JSON stream. simdjson parses only whole documents, and needs
// several times their size in memory. So this class finds the items of the outermost lists itself,
// and passes them to simdjson one by one.
class JsonObjects {
 public:
  JsonObjects(TextStream& text, const ObjectSink& sink) : text_(text), sink_(sink) {}

  Result<void> read() {
    while (skip_blanks()) TRY(take('[') ? read_items("") : read_document());
    return {};
  }

 private:
  bool skip_blanks() {
    do {
      text_.consume(text_.view().size() - skip_leading(text_.view(), " \t\r\n").size());
    } while (text_.view().empty() && text_.more());
    return !text_.view().empty();
  }

  bool take(char mark) {
    if (!skip_blanks() || !text_.view().starts_with(mark)) return false;
    text_.consume(1);
    return true;
  }

  [[nodiscard]] std::unexpected<Refusal> invalid(const std::string& why) const {
    return refuse("invalid JSON (" + why + ") in object " + std::to_string(objects_ + 1) +
                  "; expected the whole output of `kubectl get -o json`");
  }

  Result<void> expect(char mark) {
    if (take(mark)) return {};
    if (text_.view().empty()) return invalid("the input is truncated");
    return invalid("unexpected " + quote_input(text_.view().substr(0, 20)));
  }

  Result<std::string_view> take_value() {
    skip_blanks();
    do {
      const std::string_view text = text_.view();
      if (const std::size_t length = value_length(text); length != kUnfinished) {
        text_.consume(length);
        return text.substr(0, length);
      }
      if (text.size() > kObjectBytesMax) return invalid("a value is larger than 64 MiB");
    } while (grow_buffer());
    return invalid("the input is truncated");
  }

  // Doubles the buffered text, and returns false if there is no more input. An incomplete value is
  // scanned again from its start, so smaller steps would take quadratic time.
  bool grow_buffer() {
    const std::size_t before = text_.view().size();
    while (text_.more() && text_.view().size() < std::min(2 * before, kObjectBytesMax + 1)) {
    }
    return text_.view().size() > before;
  }

  Result<void> pass(simdjson::simdjson_result<Json> parsed, std::string_view list) {
    if (parsed.error() != simdjson::SUCCESS)
      return invalid(simdjson::error_message(parsed.error()));
    ++objects_;
    return pass_object(parsed.value_unsafe(), list, sink_);
  }

  Result<void> read_items(std::string_view list) {
    if (take(']')) return {};
    do {
      const auto item = take_value();
      TRY(item);
      TRY(pass(parser_.parse(item->data(), item->size(), false), list));
    } while (take(','));
    return expect(']');
  }

  Result<void> read_document() {
    TRY(expect('{'));
    std::string rest;
    std::string kind;
    do {
      auto value = take_value();
      TRY(value);
      const std::string key(*value);
      TRY(expect(':'));
      const bool streams = key == "\"items\"" && take('[');
      if (streams) TRY(read_items(kind));
      value = streams ? Result<std::string_view>("[]") : take_value();
      TRY(value);
      if (key == "\"kind\"" && value->size() > 2) kind = value->substr(1, value->size() - 2);
      rest.append(rest.empty() ? "{" : ",").append(key).append(":").append(*value);
      if (rest.size() > kObjectBytesMax) return invalid("a value is larger than 64 MiB");
    } while (take(','));
    TRY(expect('}'));
    return pass(parser_.parse(rest += '}'), "");
  }

  TextStream& text_;
  const ObjectSink& sink_;
  simdjson::dom::parser parser_;
  std::uint64_t objects_ = 0;
};

// Appends a YAML node as JSON. All scalars become strings, so that values such as `1.10` and
// `123e456` are not changed by being read as numbers.
void append_as_json(std::string& json, const YamlNode& node) {
  if (node.kind == YamlNode::Kind::Scalar) return append_json_quoted(json, node.text);
  if (node.kind == YamlNode::Kind::Null) {
    json += "null";
    return;
  }
  json += node.kind == YamlNode::Kind::List ? '[' : '{';
  for (const YamlNode& item : node.items) {
    append_as_json(json, item);
    json += ',';
  }
  for (const YamlEntry& entry : node.entries) {
    append_json_quoted(json, entry.key);
    append_as_json(json += ':', entry.value);
    json += ',';
  }
  if (json.back() == ',') json.pop_back();
  json += node.kind == YamlNode::Kind::List ? ']' : '}';
}

Result<void> read_yaml_objects(TextStream& text, const std::string& source,
                               const ObjectSink& sink) {
  simdjson::dom::parser parser;
  std::string json;
  const auto pass = [&](const YamlNode& node, const YamlNode& document) -> Result<void> {
    if (node.text.empty() && node.items.empty() && node.entries.empty()) return {};
    // Skip the notes that Helm prints before the objects, when it pulls a chart from a registry or
    // makes a dry run.
    if (node.find("Pulled") != nullptr || node.find("REVISION") != nullptr) return {};
    json.clear();
    append_as_json(json, node);
    Json object;
    if (parser.parse(json).get(object) != simdjson::SUCCESS) {
      return refuse("the text is not encoded in UTF-8; expected a file that is saved as UTF-8");
    }
    const YamlNode* const list = document.find("kind");
    return pass_object(object, list == nullptr ? "" : list->text, sink);
  };
  return read_yaml_stream(text, {.file = source}, pass);
}

}  // namespace

bool has_objects(std::string_view head) {
  const auto tells = [](std::string_view key) {
    return is_one_of(key, {"apiVersion", "kind", "items", "metadata"});
  };
  if (is_json(head)) {
    head.remove_prefix(head.find('{') + 1);
    for (bool is_key = true;; is_key = !is_key) {
      head = skip_leading(head, ":, \t\r\n");
      const std::size_t length = value_length(head);
      if (length == 0 || length == kUnfinished) return false;
      if (is_key && tells(head.substr(1, length - 2))) return true;
      head.remove_prefix(length);
    }
  }
  while (!head.empty()) {
    const std::string_view line = head.substr(0, head.find('\n'));
    const std::string_view key = skip_leading(line.substr(0, line.find(':')), "-[{ \"'");
    if (line.starts_with("services:") || line.starts_with("jobs:")) return false;
    if (key.starts_with("apiVersion") || (tells(key) && !line.starts_with(' '))) return true;
    head = skip_leading(head.substr(line.size()), "\n");
  }
  return false;
}

Result<std::vector<std::string>> files_with_objects(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  // In a support bundle, read only this folder. The other folders hold logs and the bundle's own
  // settings.
  const fs::path of_bundle = fs::path(folder) / "cluster-resources";
  const fs::path top = fs::is_directory(of_bundle, error) ? of_bundle : fs::path(folder);
  std::vector<std::string> files;
  for (fs::recursive_directory_iterator at(top, error), end; !error && at != end;
       at.increment(error)) {
    // Skip a bundle's custom resources. Their values are masked with `***`, which is not valid
    // YAML.
    if (at.depth() == kFolderDepthMax || at->path() == of_bundle / "custom-resources")
      at.disable_recursion_pending();
    const fs::path name = at->path().extension() == ".gz" ? at->path().stem() : at->path();
    if (!is_one_of(content_key(name.extension()), {".json", ".yaml", ".yml"}) ||
        !at->is_regular_file(error))
      continue;
    const auto text = TextStream::open(at->path());
    TRY(text);
    if (has_objects(text->view())) files.push_back(at->path());
  }
  if (error) return refuse("cannot read '" + folder + "': " + error.message());
  std::ranges::sort(files);
  return files;
}

Result<void> read_objects(TextStream& text, const std::string& source, const ObjectSink& sink) {
  const bool json = is_json(text.view());
  auto read = json ? JsonObjects(text, sink).read() : read_yaml_objects(text, source, sink);
  if (const auto& error = text.error()) return refuse(source + ": " + error->message);
  if (json && !read) return refuse(source + ": " + read.error().message);
  return read;
}

}  // namespace meseta::planning::kubernetes
