#include "backends/linux/services/common/stack_sources.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/linux/services/common/listing_text.hpp"
#include "engine/base/try.hpp"
#include "model/reader/services_file.hpp"

namespace meseta::stack_sources_test {
namespace {

using ::testing::ElementsAre;

Result<services::TaskSpec> completed(const std::string& keys, const StackSources& sources) {
  auto stack = parse_stack({.text = "services: [{name: web, command: ./absent, " + keys + "}]"});
  EXPECT_TRUE(stack) << stack.error().message;
  TRY(stack);
  TRY(load_service_sources(*stack, sources));
  return stack->services.front().task;
}

TEST(StackSources, GiveSecretsScriptsAndTheServicesOfTemplates) {
  const SourceTexts texts{
      {"key", "word\r\n"},
      {"ship", "#!/bin/sh\n"},
      {"t", "{{#db}}{{#port1}}{{ports.a}}{{/port1}}{{/db}}{{! #no }}{{=< >=}}<^cache></cache>"}};
  const auto task = completed(
      "environment: {A: b}, templates: [t], sidecars: [{name: s, command: ./ship -v, secrets: {K: "
      "key}}]",
      sources_among(texts, ""));
  ASSERT_TRUE(task) << task.error().message;
  EXPECT_FALSE(task->environment.at(0).secret);
  EXPECT_TRUE(task->sidecars.at(0).environment.at(0).secret);
  EXPECT_EQ(task->sidecars.at(0).environment.at(0).text, "word");
  ASSERT_EQ(task->files.size(), 1);
  EXPECT_EQ(task->files[0].text, texts.at("ship"));
  EXPECT_THAT(task->templates.at(0).services, ElementsAre("cache", "db"));
}

TEST(StackSources, AMasterHasOnlyWhatTheClientRecorded) {
  SourceTexts record;
  const std::string keys = "files: [STYLE.md]";
  EXPECT_FALSE(completed(keys, sources_among(record, ".")));
  const auto own = completed(keys, sources_on_disk(".", record));
  const auto sent = completed(keys, sources_among(record, "."));
  ASSERT_TRUE(own && sent);
  EXPECT_TRUE(*own == *sent);
  EXPECT_FALSE(completed("volumes: ['a:/a']", sources_among(record, "")));
}

TEST(StackSources, TemplatesThatCannotBeFilledAreRefused) {
  for (const char* const text :
       {"{{db.address}}", "{{#db}}{{host}}{{/db}}", "{{#db}}", "{{>db}}"}) {
    EXPECT_FALSE(services_in_template(text)) << text;
  }
  std::string nested;
  for (int level = 1; level <= 9; ++level) {
    nested = "{{#db}}" + nested + "{{/db}}";
    EXPECT_EQ(services_in_template(nested).has_value(), level <= 8);
  }
  EXPECT_FALSE(filled_text(nested, {{"db", std::vector<services::Address>(6)}}));
}

}  // namespace
}  // namespace meseta::stack_sources_test
