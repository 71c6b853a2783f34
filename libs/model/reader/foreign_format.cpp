#include "model/reader/foreign_format.hpp"

#include <algorithm>

#include "text/shell_word.hpp"

namespace meseta {

ForeignFormat format_of(const YamlNode& root) {
  const YamlNode& first = root.items.empty() ? root : root.items.front();
  const auto has = [&](const char* key) { return first.find(key) != nullptr; };
  if (has("apiVersion") && has("kind")) return ForeignFormat::Kubernetes;
  const YamlNode* const services = root.find("services");
  if (has("include") && !has("namespace") && !has("jobs") && !has("cluster") &&
      (services == nullptr || services->kind != YamlNode::Kind::List))
    return ForeignFormat::Compose;
  if (services != nullptr) {
    const auto is_named = [](const YamlEntry& entry) {
      return entry.value.find("image") != nullptr || entry.value.find("build") != nullptr ||
             entry.value.find("extends") != nullptr;
    };
    const bool compose = !has("namespace") &&
                         std::any_of(services->entries.begin(), services->entries.end(), is_named);
    return compose ? ForeignFormat::Compose : ForeignFormat::None;
  }
  if (has("jobs") || has("cluster") || has("frameworks") || has("traces"))
    return ForeignFormat::None;
  const bool marathon = has("id") || has("apps") || has("groups") ||
                        (has("app") && first.find("app")->find("id") != nullptr);
  return marathon ? ForeignFormat::Marathon : ForeignFormat::None;
}

ForeignFormat format_of_text(std::string_view text) {
  const bool kubernetes =
      text.starts_with("apiVersion:") || text.find("\napiVersion:") != std::string_view::npos;
  return kubernetes ? ForeignFormat::Kubernetes : ForeignFormat::None;
}

Result<void> check_own_format(ForeignFormat format, const std::string& file) {
  if (format == ForeignFormat::None) return {};
  if (format == ForeignFormat::Kubernetes) {
    return refuse(file +
                  ":1:1: this is a Kubernetes file, which cannot be converted; expected a services "
                  "file such as `services: [{name: web, image: nginx}]`");
  }
  return refuse(file + ":1:1: this is a " +
                (format == ForeignFormat::Compose ? "Compose" : "Marathon") +
                " file; expected a services file, which you can create with `meseta convert " +
                shell_word(file) + "`");
}

}  // namespace meseta
