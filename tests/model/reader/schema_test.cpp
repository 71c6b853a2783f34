// Checks the schema itself, and compares it with the code that it describes.
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>

#include "api/meseta/scenario.pb.h"
#include "engine/event/kind.hpp"
#include "model/reader/message_reader.hpp"
#include "model/reader/scalar_reader.hpp"

namespace meseta {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

void visit(const Descriptor& type, std::set<const Descriptor*>& seen) {
  if (!seen.insert(&type).second) return;
  for (int i = 0; i < type.field_count(); ++i) {
    if (type.field(i)->message_type() != nullptr) visit(*type.field(i)->message_type(), seen);
  }
}

std::set<const Descriptor*> messages() {
  std::set<const Descriptor*> seen;
  visit(*scenario::Scenario::descriptor(), seen);
  return seen;
}

// The error for `text` as the value of `field`, or empty.
std::string refusal(const Descriptor& type, const FieldDescriptor& field, const std::string& text) {
  const Sources sources{.file = "schema", .overrides = {}};
  Findings findings(sources);
  YamlNode node;
  node.kind = YamlNode::Kind::Scalar;
  node.text = text;
  const auto message = std::unique_ptr<google::protobuf::Message>(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New());
  read_scalar(node, *message, field, std::string(field.name()), findings);
  return findings.any() ? findings.error()->message : "";
}

TEST(Schema, PresetsAndBoundsAreValidValues) {
  for (const Descriptor* const type : messages()) {
    for (int i = 0; i < type->field_count(); ++i) {
      const FieldDescriptor& field = *type->field(i);
      const scenario::Rule& rule = rule_of(field);
      for (const std::string& text : {rule.preset(), rule.min(), rule.max()}) {
        if (!text.empty()) {
          EXPECT_EQ(refusal(*type, field, text), "") << field.full_name();
        }
      }
    }
  }
}

TEST(Schema, CostsMayBeGivenForEveryMessageAndNothingElse) {
  std::set<std::string> types;
  const Descriptor& costs = *scenario::MessageCosts::descriptor();
  for (int i = 0; i < costs.field_count(); ++i) types.emplace(costs.field(i)->name());
  // The types before RegisterAgent and one later type are reports to a component, not messages
  // between two of them. No simulated framework deactivates itself, and the messages of allotments
  // cost what their tasks would. A namespace declares its services too rarely to matter, and
  // a master gets the teams from its own process.
  for (Kind kind = 0; kind < kKinds; ++kind) {
    const bool message = kind >= kind_of<RegisterAgent> && kind != kind_of<TaskChecked> &&
                         kind != kind_of<DeactivateFramework> && kind != kind_of<Allot> &&
                         kind != kind_of<Allotted> && kind != kind_of<EndAllotment> &&
                         kind != kind_of<AllotmentPreempted> && kind != kind_of<DeclareServices> &&
                         kind != kind_of<UpdateTeams>;
    EXPECT_EQ(types.contains(kind_name(kind)), message) << kind_name(kind);
  }
}

}  // namespace
}  // namespace meseta
