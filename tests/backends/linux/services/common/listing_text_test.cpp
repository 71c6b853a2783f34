#include "backends/linux/services/common/listing_text.hpp"

#include "tests/services/service_builders.hpp"

namespace meseta::listing_text_test {
namespace {

TEST(ListingText, HasOnlyHealthyInstancesAndNothingThatAnAgentCanSmuggleIn) {
  services::State state;
  services::Service& web = ready_service(state, services::spec_of("web", 4));
  web.instances[0].hostname = "a;\n include x";
  web.instances[0].ports = {{.host = 31'000}, {.host = 31'001, .name = "admin"}};
  web.instances[1].healthy = false;
  web.instances[2].draining = true;
  web.instances[3].phase = services::Instance::Phase::Lost;
  EXPECT_EQ(
      listing_text("{{#web}}{{task}} {{{hostname}}} {{port}} {{port1}} {{ports.admin}}{{/web}}"
                   "{{^db}} none{{/db}}",
                   state),
      "web.1 a___include_x 31000 31001 31001 none");
}

}  // namespace
}  // namespace meseta::listing_text_test
