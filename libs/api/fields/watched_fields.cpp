#include "api/fields/watched_fields.hpp"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <mutex>

#include "engine/base/check.hpp"

namespace meseta::api::fields {

namespace {

using google::protobuf::Descriptor;

// Returns true if some containerizer refuses or warns about the row's field, or if the outcome of
// another row depends on that field.
bool is_watched(const Row& row, const Section& section) {
  for (const Row& each : section.rows) {
    for (const Cell& cell : each.cells) {
      const bool unmet = cell.outcome == Outcome::Refused || cell.outcome == Outcome::Warned;
      if (&each == &row ? unmet : cell.unless == row.path) return true;
    }
  }
  return false;
}

std::uint64_t number_of(const google::protobuf::FieldDescriptor& field, std::string_view value) {
  if (field.enum_type() == nullptr) return value == "true" ? 1 : 0;
  const auto* const named = field.enum_type()->FindValueByName(std::string(value));
  CHECK(named != nullptr);
  return static_cast<std::uint64_t>(named->number());
}

// Returns the node for `path` in `nodes`, and creates any nodes on the path that are missing.
WatchedField& node_at(std::string_view path, const Descriptor* type,
                      std::vector<WatchedField>& nodes) {
  CHECK(type != nullptr);
  const std::size_t end = std::min(path.find_first_of(".="), path.size());
  WatchedField wanted{.field = type->FindFieldByName(std::string(path.substr(0, end)))};
  CHECK(wanted.field != nullptr);
  const std::string_view rest = path.substr(end);
  if (rest.starts_with('=')) wanted.value = number_of(*wanted.field, rest.substr(1));
  auto node = std::find_if(nodes.begin(), nodes.end(), [&](const WatchedField& each) {
    return each.field == wanted.field && each.value == wanted.value;
  });
  if (node == nodes.end()) node = nodes.insert(node, wanted);
  if (!rest.starts_with('.')) return *node;
  return node_at(rest.substr(1), wanted.field->message_type(), node->parts);
}

std::vector<WatchedField> tree_of(Subject subject, const std::string& above) {
  const Section& section = section_of(subject);
  const auto* const type =
      google::protobuf::DescriptorPool::generated_pool()->FindMessageTypeByName(
          "mesos.v1." + std::string(section.message));
  std::vector<WatchedField> tree;
  for (const Row& row : section.rows) {
    const std::string_view own = row.path.substr(0, row.path.find(".{"));
    const std::string path = above + std::string(own);
    auto parts = row.parts ? tree_of(*row.parts, path + ".") : std::vector<WatchedField>();
    const bool watched = is_watched(row, section);
    if (parts.empty() && !watched) continue;
    WatchedField& node = node_at(own, type, tree);
    node.path = path;
    if (watched) node.row = &row;
    if (row.parts) node.parts = std::move(parts);
  }
  return tree;
}

}  // namespace

const std::vector<WatchedField>& watched_fields(Subject subject) {
  struct Tree {
    std::once_flag built;
    std::vector<WatchedField> nodes;
  };
  static std::vector<Tree> trees(sections().size());
  Tree& tree = trees[static_cast<std::size_t>(subject)];
  std::call_once(tree.built, [&] {
    const bool executor = subject == Subject::CustomExecutor || subject == Subject::DefaultExecutor;
    tree.nodes = tree_of(subject, executor ? "executor." : "");
  });
  return tree.nodes;
}

}  // namespace meseta::api::fields
