#include "model/convert/compose_documents.hpp"

#include <algorithm>
#include <filesystem>
#include <span>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/convert/compose_outline.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kDocumentsMax = 1000;
// The limit on the total size of all files except the first. A file counts with its text and its
// parsed tree (see bytes_of()).
constexpr std::size_t kDocumentBytesMax = 64U << 20U;

void shift_lines(YamlNode& node, std::uint32_t lines) {
  node.place.line += lines;
  for (YamlNode& item : node.items) shift_lines(item, lines);
  for (YamlEntry& entry : node.entries) {
    entry.place.line += lines;
    shift_lines(entry.value, lines);
  }
}

// Returns the items of `node` if it is a list, no items if it is missing or null, and otherwise
// `node` itself as the only item.
std::span<YamlNode> as_items(YamlNode* node) {
  if (node == nullptr || node->kind == YamlNode::Kind::Null) return {};
  return node->kind == YamlNode::Kind::List ? std::span(node->items) : std::span(node, 1);
}

std::span<YamlEntry> entries_at(YamlNode& map, const char* key) {
  YamlNode* const node = map.find(key);
  return node == nullptr ? std::span<YamlEntry>() : std::span(node->entries);
}

// Many Compose values have a short syntax (a scalar) and a long syntax (a map). Returns `node`
// itself if it is a scalar, and otherwise its value for `key`, or null if `key` is missing.
YamlNode* short_or_key(YamlNode& node, const char* key) {
  return node.kind == YamlNode::Kind::Scalar ? &node : node.find(key);
}

bool is_remote(const std::string& path) {
  return path.find("://") != std::string::npos || path.starts_with("git@");
}

// Rewrites the relative paths in a Compose file so that they are relative to another folder. `way`
// is the path from that other folder to the folder of the file.
void rebase_paths(YamlNode& root, const fs::path& way) {
  const auto rebased = [&](const std::string& path) {
    if (path.empty() || path.find_first_of("/~") == 0 || is_remote(path)) return path;
    const std::string whole = (way / path).lexically_normal();
    return whole.starts_with("..") || whole.starts_with('/') ? whole : "./" + whole;
  };
  const auto rebase = [&](YamlNode* path) {
    if (path != nullptr) path->text = rebased(path->text);
  };
  for (YamlEntry& service : entries_at(root, "services")) {
    for (const char* const key : {"env_file", "label_file"}) {
      for (YamlNode& item : as_items(service.value.find(key))) rebase(short_or_key(item, "path"));
    }
    if (YamlNode* const build = service.value.find("build"))
      rebase(short_or_key(*build, "context"));
    for (YamlNode& volume : as_items(service.value.find("volumes"))) {
      const std::size_t colon = volume.text.find(':');
      if (volume.text.starts_with('.') && colon != std::string::npos)
        volume.text = rebased(volume.text.substr(0, colon)) + volume.text.substr(colon);
      const YamlNode* const type = volume.find("type");
      if (type != nullptr && type->text == "bind") rebase(volume.find("source"));
    }
  }
  for (const char* const kind : {"secrets", "configs"}) {
    for (YamlEntry& entry : entries_at(root, kind)) rebase(entry.value.find("file"));
  }
}

// Fills in the values of variables that `environment` lists without a value. As in Compose, an
// included project takes these values from its own variables (`own`) if `environment` is a list,
// and from the main project's variables (`main`) if `environment` is a map.
Result<void> fill_environments(YamlNode& root, ComposeVariables& own, ComposeVariables& main) {
  for (YamlEntry& service : entries_at(root, "services")) {
    for (YamlEntry& entry : entries_at(service.value, "environment")) {
      if (entry.value.kind != YamlNode::Kind::Null || !main.find(entry.key)) continue;
      const auto value = main.insert(entry.key);
      TRY(value);
      if (main.is_from_file(entry.key)) main.sensitive().add_variable(entry.key + "=" + *value);
      entry.value = {
          .kind = YamlNode::Kind::Scalar, .place = entry.place, .text = *value, .quoted = true};
    }
    for (YamlNode& item : as_items(service.value.find("environment"))) {
      if (item.text.empty() || !own.find(item.text)) continue;
      const auto value = own.insert(item.text);
      TRY(value);
      if (own.is_from_file(item.text)) own.sensitive().add_variable(item.text + "=" + *value);
      item.text += "=" + *value;
    }
  }
  return {};
}

// Records as sensitive the environment variables and commands into which interpolate() has just
// inserted values from env files. Other keys, such as images, ports and counts, hold no secrets.
void note_sensitive_texts(YamlNode& root, ComposeVariables& variables) {
  const std::map<const YamlNode*, std::string> filled = variables.take_interpolated();
  SensitiveTexts& texts = variables.sensitive();
  for (YamlEntry& service : entries_at(root, "services")) {
    for (const YamlEntry& entry : entries_at(service.value, "environment")) {
      if (filled.contains(&entry.value)) texts.add_variable(entry.key + "=" + entry.value.text);
    }
    for (const YamlNode& item : as_items(service.value.find("environment"))) {
      if (filled.contains(&item)) texts.add_variable(item.text);
    }
    YamlNode* const check = service.value.find("healthcheck");
    for (YamlNode* const command : {service.value.find("command"), service.value.find("entrypoint"),
                                    check == nullptr ? nullptr : check->find("test")}) {
      for (const YamlNode& words : as_items(command)) {
        if (filled.contains(&words)) texts.add_command(filled.at(&words), words.text);
      }
    }
  }
}

Sources sources_of(const ComposeDocument& document) { return {.file = document.name}; }

std::string place_in(const ComposeDocument& document, TextPlace place) {
  place.line -= document.lines_before;
  return sources_of(document).describe(place);
}

}  // namespace

bool is_resource_key(const std::string& key) {
  return key == "services" || key == "volumes" || key == "networks" || key == "secrets" ||
         key == "configs" || key == "models";
}

std::string ComposeDocuments::part_name(std::size_t index) {
  return "meseta-part-" + std::to_string(index) + ".yaml";
}

const YamlNode* ComposeDocuments::base_of(const YamlNode& service) const {
  return bases_.contains(&service) ? bases_.at(&service) : nullptr;
}

const MergeTag* ComposeDocuments::tag_of(const YamlNode& node) const {
  const auto found = tags_.find({node.place.line, node.place.column});
  return found == tags_.end() ? nullptr : &found->second;
}

void ComposeDocuments::add(std::string name, const std::string& text, ForeignYaml yaml,
                           std::string folder) {
  if (lines_ > 0) shift_lines(yaml.root, lines_);
  for (const auto& [place, tag] : yaml.tags) tags_[{place.first + lines_, place.second}] = tag;
  std::string outline = outline_of(yaml.root);
  all_.push_back(
      {std::move(name), lines_, std::move(yaml.root), std::move(folder), std::move(outline)});
  lines_ += static_cast<std::uint32_t>(std::ranges::count(text, '\n')) + 1;
  texts_ += text + "\n";
}

void ComposeDocuments::add_first(ForeignYaml yaml) {
  add(file_.name, file_.text, std::move(yaml), file_.folder);
  chosen_count_ = 1;
}

Result<std::size_t> ComposeDocuments::read(const std::string& path, const std::string& folder) {
  const std::string name =
      (fs::path(file_.name).parent_path() / fs::path(path).lexically_proximate(file_.folder))
          .lexically_normal();
  const auto text = file_.files.read(path);
  TRY(text);
  auto yaml = parse_foreign_yaml(*text, {.file = name});
  TRY(yaml);
  if (yaml->root.kind == YamlNode::Kind::Null) yaml->root.kind = YamlNode::Kind::Map;
  if (yaml->root.kind != YamlNode::Kind::Map) {
    return refuse(name + ": the file is " + describe(yaml->root) +
                  "; expected a map with keys such as services");
  }
  tree_bytes_ += text->size() + bytes_of(yaml->root);
  if (all_.size() >= kDocumentsMax || tree_bytes_ > kDocumentBytesMax) {
    return refuse(name +
                  ": the project is too large; expected at most 1000 files, and at most 64 MB in "
                  "total once they are parsed");
  }
  add(name, *text, *std::move(yaml), folder);
  return all_.size() - 1;
}

Result<void> ComposeDocuments::add_override(const std::string& path) {
  TRY(read(path, file_.folder));
  if (all_.back().root.entries.empty()) all_.pop_back();
  chosen_count_ = all_.size();
  return {};
}

Result<void> ComposeDocuments::prepare(ComposeDocument& document, ComposeVariables& variables) {
  TRY(variables.interpolate(document.root, sources_of(document), document.lines_before));
  note_sensitive_texts(document.root, variables);
  if (const auto filled = fill_environments(document.root, variables, *main_variables_); !filled)
    return refuse(document.name + ": " + filled.error().message);
  const fs::path way = fs::path(document.folder).lexically_proximate(file_.folder);
  if (way != ".") rebase_paths(document.root, way);
  return {};
}

Result<std::string> ComposeDocuments::path_at(const YamlNode& name,
                                              const ComposeDocument& from) const {
  if (!name.text.empty() && !is_remote(name.text))
    return (fs::path(from.folder) / name.text).lexically_normal().string();
  return refuse(place_in(from, name.place) + ": the file is " + describe(name) +
                "; expected the path of a file on this machine");
}

// Follows the chain of `extends` that begins at `service`, reads the files that the chain refers
// to, and records each base service in `bases_`. `index` is the index of the document that defines
// `service`.
Result<void> ComposeDocuments::link_bases(YamlNode& service, std::size_t index, Scope& scope) {
  for (YamlNode* next = &service; next != nullptr && !bases_.contains(next);) {
    YamlNode* const extends = next->find("extends");
    if (extends == nullptr) break;
    has_extends_ = true;
    YamlNode* const file = extends->find("file");
    if (file == nullptr && next == &service) break;
    if (file != nullptr) {
      const auto path = path_at(*file, all_[index]);
      TRY(path);
      if (!scope.bases.contains(*path)) {
        const auto added = read(*path, fs::path(*path).parent_path());
        if (!added)
          return refuse(place_in(all_[index], file->place) + ": " + added.error().message);
        TRY(prepare(all_[*added], scope.variables));
        scope.bases[*path] = *added;
      }
      index = scope.bases.at(*path);
      file->text = part_name(index);
    }
    YamlNode* const services = all_[index].root.find("services");
    const YamlNode* const name = short_or_key(*extends, "service");
    YamlNode* const base =
        services == nullptr || name == nullptr ? nullptr : services->find(name->text);
    bases_[next] = base;
    next = base;
  }
  return {};
}

Result<void> ComposeDocuments::include(YamlNode& item, const ComposeDocument& from,
                                       const Scope& outer) {
  const auto refuse_here = [&](const std::string& why) {
    return refuse(place_in(from, item.place) + ": " + why);
  };
  const auto paths_at = [&](YamlNode* names) -> Result<std::vector<std::string>> {
    std::vector<std::string> paths;
    for (const YamlNode& name : as_items(names)) {
      const auto path = path_at(name, from);
      TRY(path);
      paths.push_back(*path);
    }
    return paths;
  };
  const auto paths = paths_at(short_or_key(item, "path"));
  TRY(paths);
  const auto folders = paths_at(item.find("project_directory"));
  TRY(folders);
  auto env_files = paths_at(item.find("env_file"));
  TRY(env_files);
  if (paths->empty())
    return refuse_here("an include entry has no path; expected the path of a file");
  if (std::ranges::count(outer.includers, paths->front()) > 0)
    return refuse_here(paths->front() + " includes itself; expected includes without a cycle");
  const fs::path folder =
      folders->empty() ? fs::path(paths->front()).parent_path() : fs::path(folders->front());
  if (env_files->empty() && file_.is_file && file_.is_file(folder / ".env"))
    env_files->push_back(folder / ".env");
  ComposeVariables variables = outer.variables.inner_scope();
  if (const auto added = variables.add_files(*env_files, file_.files); !added)
    return refuse_here(added.error().message);
  Scope scope{variables, outer.includers};
  scope.includers.push_back(paths->front());
  std::vector<std::string> names;
  for (const std::string& path : *paths) {
    const auto index = read(path, folder);
    if (!index) return refuse_here(index.error().message);
    std::erase_if(all_[*index].root.entries, [](const YamlEntry& entry) {
      return !is_resource_key(entry.key) && entry.key != "include";
    });
    TRY(add_layer(*index, scope));
    names.push_back(part_name(*index));
  }
  item = {.kind = YamlNode::Kind::Map, .place = item.place};
  item.entries.push_back({.key = "path", .value = list_node(names)});
  return {};
}

Result<void> ComposeDocuments::add_layer(std::size_t index, Scope& scope) {
  ComposeDocument& document = all_[index];
  TRY(prepare(document, scope.variables));
  if (!file_.single_file) {
    for (YamlNode& item : as_items(document.root.find("include")))
      TRY(include(item, document, scope));
    for (YamlEntry& service : entries_at(document.root, "services"))
      TRY(link_bases(service.value, index, scope));
  }
  layers_.push_back(&document.root);
  return {};
}

Result<void> ComposeDocuments::interpolate_all(ComposeVariables& variables) {
  main_variables_ = &variables;
  Scope scope{variables, {(fs::path(file_.folder) / fs::path(file_.name).filename()).string()}};
  TRY(add_layer(0, scope));
  std::vector<std::string> outlines{all_.front().outline};
  for (std::size_t i = chosen_count_; i < all_.size(); ++i) outlines.push_back(all_[i].outline);
  outline_ = outlines.size() == 1 ? outlines.front() : outline_of(list_node(outlines));
  for (std::size_t i = 1; i < chosen_count_; ++i) TRY(add_layer(i, scope));
  return {};
}

}  // namespace meseta::convert
