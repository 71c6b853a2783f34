#include "backends/linux/services/master/namespace_entries.hpp"

#include <gmock/gmock.h>

#include "tests/backends/linux/services/master/registry_entries.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

struct EntriesOfANamespace : testing::Test {
  EntriesOfANamespace() { lead_with_keys(old_key); }

  // Another master takes over. Empty: it has no file of keys.
  void lead_with_keys(const std::string& lines) {
    std::filesystem::remove(folder.path("key"));
    if (!lines.empty()) folder.write("key", lines);
    key.emplace(SecretsKey::Options{.file = folder.path("key")});
    static_cast<void>(key->read());
    entries.emplace("shop", *key);
  }
  // The error, or nothing.
  std::string load() {
    entries.emplace("shop", *key);
    auto loaded = entries->load(registry, head);
    if (!loaded) return loaded.error().message;
    state = *std::move(loaded);
    return "";
  }
  std::vector<std::string> store(bool all = true) {
    std::vector<EntryChange> changes;
    entries->store(head, state, all, changes);
    return write_entries(changes, registry);
  }
  services::Service& web(bool secret = false) {
    services::ServiceSpec spec = services::spec_of("web", 1);
    spec.task.environment = {{.name = "A", .text = "hush-hush", .secret = secret}};
    return services::ready_service(state, spec);
  }
  [[nodiscard]] bool shows_variable() const {
    return std::any_of(registry.begin(), registry.end(), [](const auto& entry) {
      return entry.second.find("hush-hush") != std::string::npos;
    });
  }

  const std::string old_key = std::string(32, 'o') + "\n";
  const std::string new_key = std::string(32, 'n') + "\n";
  TempFolder folder;
  std::optional<SecretsKey> key;
  std::optional<NamespaceEntries> entries;
  RegistryEntries registry;
  NamespaceHead head{.principal = "alice", .user = "nobody", .framework_id = "id", .roles = {"a"}};
  services::State state;
};

TEST_F(EntriesOfANamespace, TheNextLeaderReadsWhatWasStoredAndRewritesNothing) {
  web();
  services::bring_up(state, {services::spec_of("web", 2, "two"), services::spec_of("db", 1)});
  state.launches = 7;
  state.gaps = {{3, 5}};
  store();
  const std::string before = encoded_bytes(state) + encoded_bytes(head);
  head = {};
  ASSERT_EQ(load(), "");
  EXPECT_EQ(encoded_bytes(state) + encoded_bytes(head), before);
  EXPECT_THAT(store(), IsEmpty());
}

TEST_F(EntriesOfANamespace, ALaunchWritesNeitherTheTaskNorEarlierInstances) {
  services::Service& service = web();
  EXPECT_THAT(store(),
              UnorderedElementsAre("services/shop", "services/shop/web", "services/shop/web/t1",
                                   "services/shop/web/i0", "services.journal/shop/web"));
  services::add_instance(service, 1).task = services::task_name("web", 64);
  EXPECT_THAT(store(), UnorderedElementsAre("services/shop/web", "services/shop/web/i1"));
  services::add_instance(service, 1).task = services::task_name("web", 65);
  EXPECT_THAT(store(), UnorderedElementsAre("services/shop/web/i1"));
}

TEST_F(EntriesOfANamespace, AServiceWithTheSameRevisionIsSkipped) {
  services::Service& service = web();
  store();
  service.failures = 1;
  EXPECT_THAT(store(false), IsEmpty());
  ++service.revision;
  EXPECT_THAT(store(false), UnorderedElementsAre("services/shop/web"));
}

TEST_F(EntriesOfANamespace, NothingIsLeftOfAServiceOrANamespaceThatHasEnded) {
  web();
  store();
  const RegistryEntries of_web = registry;
  services::ready_service(state, services::spec_of("db", 1));
  store();
  state.services.erase(state.services.begin());
  store();
  EXPECT_EQ(registry, of_web);
  std::vector<EntryChange> changes;
  entries->remove(changes);
  write_entries(changes, registry);
  EXPECT_THAT(registry, IsEmpty());
}

TEST_F(EntriesOfANamespace, SecretsAreSealedAndSoAreAllVariablesOfAnAdoptedState) {
  web();
  store();
  EXPECT_TRUE(shows_variable());
  head.adopted = true;
  store();
  EXPECT_FALSE(shows_variable());

  head.adopted = false;
  registry.clear();
  state = {};
  lead_with_keys(old_key);
  web(true);
  store();
  EXPECT_FALSE(shows_variable());
  ASSERT_EQ(load(), "");
  EXPECT_EQ(state.find("web")->target.task.environment.at(0).text, "hush-hush");
}

TEST_F(EntriesOfANamespace, SecretsNeedTheirKeyWhichCanBeReplaced) {
  web(true);
  store();
  lead_with_keys("");
  EXPECT_THAT(load(), HasSubstr("key: No such file"));
  lead_with_keys(new_key);
  EXPECT_THAT(load(), HasSubstr("contains a different key"));
  lead_with_keys(new_key + old_key);
  ASSERT_EQ(load(), "");
  EXPECT_THAT(store(), UnorderedElementsAre("services/shop/web/t1"));
  lead_with_keys(new_key);
  EXPECT_EQ(load(), "");
}

TEST_F(EntriesOfANamespace, LoginsAreSealedAndAreWrittenOnlyWhenTheyOrTheKeyChange) {
  const std::vector<services::RegistryLogin> logins{{"registry.example", "hush"}};
  web(true).logins = {{"registry.example", "hush-hush"}};
  store();
  EXPECT_FALSE(shows_variable());
  EXPECT_THAT(store(), IsEmpty());
  state.find("web")->logins = logins;
  EXPECT_THAT(store(), UnorderedElementsAre("services/shop/web/logins"));
  lead_with_keys(new_key + old_key);
  ASSERT_EQ(load(), "");
  EXPECT_THAT(store(), UnorderedElementsAre("services/shop/web/t1", "services/shop/web/logins"));
  lead_with_keys(new_key);
  ASSERT_EQ(load(), "");
  EXPECT_EQ(state.find("web")->logins, logins);
  EXPECT_THAT(store(), IsEmpty());
  state.find("web")->logins.clear();
  EXPECT_THAT(store(), testing::Contains("-services/shop/web/logins"));
}

TEST_F(EntriesOfANamespace, EachEntryThatIsDamagedLaterOrMissingIsRefused) {
  web();
  store();
  const RegistryEntries whole = registry;
  for (const auto& [name, value] : whole) {
    registry[name].pop_back();
    if (name.starts_with("services.journal/")) {  // Its loss only costs the events.
      EXPECT_EQ(load(), "");
      registry = whole;
      continue;
    }
    EXPECT_THAT(load(), HasSubstr("the registry entry " + name + " is damaged"));
    registry[name] = std::string(value).replace(value.find(" 1 "), 3, " 2 ");
    EXPECT_THAT(load(),
                HasSubstr("the registry entry " + name + " was written by a later version"));
    registry.erase(name);
    EXPECT_THAT(load(), HasSubstr("meseta registry restore")) << name;
    registry = whole;
  }
  EXPECT_EQ(load(), "");
}

TEST_F(EntriesOfANamespace, EntriesThatCannotBeReadCanBeRemoved) {
  web();
  store();
  for (auto& [name, value] : registry) value = "x";
  EXPECT_NE(load(), "");
  std::vector<EntryChange> changes;
  entries->remove(changes);
  write_entries(changes, registry);
  EXPECT_THAT(registry, IsEmpty());
}

TEST_F(EntriesOfANamespace, TheMarkOfABackupLastsUntilTheNextWrite) {
  web();
  store();
  mark_namespaces_restored(registry, true);
  ASSERT_EQ(load(), "");
  EXPECT_TRUE(entries->restored());
  EXPECT_THAT(store(), UnorderedElementsAre("-services/shop/.restored"));
  ASSERT_EQ(load(), "");
  EXPECT_FALSE(entries->restored());
}

}  // namespace
}  // namespace meseta
