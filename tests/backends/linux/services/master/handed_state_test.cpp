#include "backends/linux/services/master/handed_state.hpp"

#include <gmock/gmock.h>

#include "backends/linux/services/master/entry_format.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

struct HandedStates : testing::Test {
  HandedStates() {
    services::ready_service(state, services::spec_of("db", 1));
    services::ready_service(state, services::spec_of("web", 2));
    state.launches = 2;
  }

  // The error, or nothing.
  static std::string error(const std::string& bytes, std::uint32_t encoding = kEncoding) {
    const auto read = read_handed_state(bytes, encoding);
    return read ? "" : read.error().message;
  }
  // The same after an edit of the service `db`.
  [[nodiscard]] std::string error_after(const auto& edit) const {
    services::State edited = state;
    edit(edited.services.front());
    return error(encoded_bytes(edited));
  }

  services::State state;
};

TEST_F(HandedStates, AllButTheListingsArrives) {
  const std::string without_listings = encoded_bytes(state);
  state.listings.emplace_back();
  EXPECT_THAT(error(encoded_bytes(state)), HasSubstr("listings"));
  const auto read = read_handed_state(handed_state_bytes(state), kEncoding);
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(encoded_bytes(*read), without_listings);
}

TEST_F(HandedStates, AnEncodingThatIsTooOldOrTooNewIsRefused) {
  for (const std::uint32_t encoding :
       {services::kNamespacesEncoding - 1, services::kStateEncoding + 1}) {
    EXPECT_THAT(error(encoded_bytes(state), encoding), HasSubstr("same version of meseta"));
  }
}

TEST_F(HandedStates, BytesThatAreCutOrGoOnAreRefused) {
  const std::string bytes = encoded_bytes(state);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_NE(error(bytes.substr(0, size)), "") << size;
  EXPECT_THAT(error(bytes + "x"), HasSubstr("damaged"));
}

TEST_F(HandedStates, AHugeListIsRefusedBeforeItsMemoryIsTaken) {
  std::string bytes;
  Encoder(bytes).put_word(std::uint64_t{1} << 40U);
  EXPECT_THAT(error(bytes), HasSubstr("the length of a list"));
}

TEST_F(HandedStates, WhatThePolicyReliesOnIsChecked) {
  const auto refused = [&](const std::string& part, const auto& edit) {
    EXPECT_EQ(error_after(edit), "it has an impossible value for " + part);
  };
  EXPECT_EQ(error_after([](auto&) {}), "");
  refused("the name of a service", [](auto& db) { db.name = "D B"; });
  refused("resources", [](auto& db) { db.target.task.resources = "cpus(other):1"; });
  refused("a role", [](auto& db) { db.stable->task.role = "a/"; });
  refused("data", [](auto& db) { db.target.task.data = {"rows", 1}; });
  refused("a port", [](auto& db) { db.target.task.ports.push_back({.host = 65'536}); });
  refused("a health check", [](auto& db) { db.target.task.health.kind = CheckKind::Tcp; });
  refused("a duration", [](auto& db) { db.target.task.stop_grace = seconds(-1); });
  refused("a backoff", [](auto& db) { db.terms.backoff = {}; });
  refused("a volume", [](auto& db) { db.volumes.push_back({.role = "*", .megabytes = 1}); });
  refused("an instance", [](auto& db) { db.instances.front().task = Text("web.1"); });
  refused("the launch count", [](auto& db) { db.instances.front().task = Text("db.3"); });
  refused("the order of the services", [](auto& db) {
    db.name = "zoo";
    db.instances.clear();
  });
  EXPECT_NE(error_after([](auto& db) { db.terms.depends_on = {"db"}; }), "");
}

}  // namespace
}  // namespace meseta
