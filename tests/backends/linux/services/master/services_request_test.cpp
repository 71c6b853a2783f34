#include "backends/linux/services/master/services_request.hpp"

#include <gmock/gmock.h>

#include "tests/backends/linux/temp_folder.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;

struct RequestsOfServices : testing::Test {
  using Pull = services::ImageChoice::Kind;

  static ServicesRequest read(std::string_view verb, const std::string& body) {
    auto request = read_services_request("shop", verb, body);
    EXPECT_TRUE(request) << request.error().message;
    return request.value_or(ServicesRequest());
  }
  static std::string error(std::string_view verb, const std::string& body) {
    const auto request = read_services_request("shop", verb, body);
    return request ? "no error" : request.error().message;
  }
  // `keys` of the service `web`, and `more` of the request.
  static std::string file(const std::string& keys, const std::string& more = "") {
    return R"({"file": "services: [{name: web, command: run, )" + keys + R"(}]")" + more + "}";
  }
  static std::string restart_with(const std::string& keys) {
    return R"({"services": ["web"], "images": [{"service": "web", "name": "registry.invalid/web:1", )" +
           keys + "}]}";
  }
};

TEST_F(RequestsOfServices, EachVerbHasItsOwnKeys) {
  const auto subject = [](std::string_view verb, const std::string& keys) {
    return read(verb, R"({"services": [{"name": "web", )" + keys + "}]}").change.subjects.at(0);
  };
  EXPECT_EQ(subject("scale", R"("instances": 3)").instances, 3);
  EXPECT_EQ(subject("rollback", R"("version": 2)").version, 2);
  EXPECT_EQ(subject("delete-data", R"("index": 1)").index, 1);
  EXPECT_THAT(error("restart", R"({"services": [{"name": "web", "version": 2}]})"),
              HasSubstr("unknown key 'version'"));
  const ServicesRequest down = read("down", R"({"all": true, "request_id": "a-1"})");
  EXPECT_EQ(down.change.kind, services::Change::Kind::Down);
  EXPECT_EQ(down.id, "a-1");
  EXPECT_TRUE(is_services_verb("handover"));
  EXPECT_FALSE(is_services_verb("listings"));
}

TEST_F(RequestsOfServices, ALoginIsCheckedWithoutBeingQuoted) {
  const auto with = [](const std::string& registry, const std::string& auth,
                       const std::string& service) {
    return file("image: app", R"(, "logins": [{"registry": ")" + registry + R"(", "auth": ")" +
                                  auth + R"(", "services": [")" + service + R"("]}])");
  };
  const ServicesRequest request = read("up", with("docker.io", "hush", "web"));
  EXPECT_EQ(request.change.stack.services.at(0).logins.at(0).registry, "registry-1.docker.io");
  for (const std::string& bad :
       {with("a.example/path", "hush", "web"), with("a.example", "hush\\r\\n", "web"),
        with("a.example", "", "web"), with("a.example", "hush", "db")}) {
    EXPECT_THAT(error("up", bad), testing::StartsWith("logins: "));
    EXPECT_THAT(error("up", bad), testing::Not(HasSubstr("hush")));
  }
}

TEST_F(RequestsOfServices, BadRequestsAreRefusedByName) {
  const char* const bad[][3] = {
      {"up", "{", "not JSON"},
      {"up", "[]", "expected an object"},
      {"up", "{}", "file: expected"},
      {"down", R"({"services": ["web"], "dry_run": true})", "unknown key 'dry_run'"},
      {"down", "{}", "either a list of services"},
      {"down", R"({"services": ["web"], "all": true})", "either a list of services"},
      {"restart", "{}", "at least one"},
      {"import-data", R"({"services": [{"name": "db", "folder": "../x"}]})", "folder: expected"},
      {"import-data", R"({"services": [{"name": "db", "from": "/x"}]})", "from: expected"},
      {"export-data", R"({"services": [{"name": "db", "folder": "x"}]})", "unknown key 'folder'"},
      {"scale", R"({"services": [{"name": "web", "instances": -1}]})", "instances: expected"},
      {"scale", R"({"services": [{"name": "web", "instances": 10001}]})", "instances: expected"},
      {"scale", R"({"services": [{"name": "web"}]})", "instances: expected"},
      {"restart", R"({"services": ["web"], "request_id": "a b"})", "request_id: expected"},
      {"restart", R"({"services": ["web"], "user": "a/b"})", "user: expected"},
      {"handover", R"({"state": ""})", "framework_id: expected"},
      {"handover", R"({"framework_id": "id", "state": ""})", "the state is invalid"}};
  for (const auto& [verb, body, words] : bad)
    EXPECT_THAT(error(verb, body), HasSubstr(words)) << body;
}

TEST_F(RequestsOfServices, AFileTakesItsOverridesAndTheFilesThatCameWithIt) {
  const ServicesRequest up =
      read("up", file("secrets: {A: key}", R"(, "files": {"key": {"base64": "aHVzaA=="}},
      "set": ["services.web.instances=5"], "dry_run": true)"));
  const services::ServiceSpec& web = up.change.stack.services.at(0);
  EXPECT_EQ(web.terms.instances, 5);
  EXPECT_EQ(web.task.environment.at(0).text, "hush");
  EXPECT_TRUE(up.dry_run);
}

TEST_F(RequestsOfServices, AFileCannotReadTheDiskOfTheMaster) {
  const TempFolder folder;
  folder.write("key", "hush");
  EXPECT_THAT(error("up", file("secrets: {A: " + folder.path("key") + "}")),
              HasSubstr(folder.path("key")));
}

TEST_F(RequestsOfServices, AnImageIsPulledAsAskedOrPinnedByAValidDigest) {
  const auto choice = [](const std::string& keys) {
    return read("restart", restart_with(keys)).facts.images.at(0).choice;
  };
  const std::string digest = "sha256:" + std::string(64, 'a');
  const std::string pinned = R"("digest": ")" + digest + '"';
  EXPECT_EQ(choice(R"("pull": "always")").kind, Pull::Tag);
  EXPECT_EQ(choice(R"("pull": "missing")").kind, Pull::Kept);
  EXPECT_EQ(choice(pinned).digest, digest);
  EXPECT_THAT(error("restart", restart_with(R"("digest": "x")")), HasSubstr("digest: expected"));
  EXPECT_THAT(error("restart", restart_with(pinned + R"(, "pull": "missing")")),
              HasSubstr("digest: expected no digest"));
}

TEST_F(RequestsOfServices, ARestartKeepsTheWayOfPulling) {
  services::State state;
  services::Version& target = services::ready_service(state, services::spec_of("web", 1)).target;
  target.task.image = "web:1";
  for (const Pull kind : {Pull::Kept, Pull::Tag}) {
    target.image.kind = kind;
    ServicesRequest request = read("restart", R"({"services": ["web"]})");
    complete_images(request, state);
    EXPECT_EQ(request.facts.images.at(0).choice.kind, kind);
  }
}

TEST_F(RequestsOfServices, AClientOfListingsNeedsAName) {
  EXPECT_EQ(read_listing_claim(R"({"client": "a", "applied": "7"})").value().applied, "7");
  EXPECT_FALSE(read_listing_claim(R"({"applied": "7"})"));
}

}  // namespace
}  // namespace meseta
