#include "api/page_fields.hpp"

#include <gtest/gtest.h>

#include <limits>
#include <string>

#include "api/container_status.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_form.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api::page_fields_test {
namespace {

// `name=JSON` for each field.
std::string text_of(const JsonFields& fields) {
  std::string text;
  for (const JsonField& field : fields) {
    EXPECT_TRUE(parse_json(field.json).has_value()) << field.json;
    text.append(text.empty() ? "" : " ").append(field.name).append("=").append(field.json);
  }
  return text;
}

TaskInfo task_of(const mesos::v1::TaskInfo& info) {
  return {.name = Text("id"), .payload = Text(info.SerializePartialAsString())};
}

TEST(PageFields, ATaskWithoutAnyHasItsIdAsName) {
  EXPECT_EQ(text_of(task_fields({.name = Text("id")})), R"(name="id")");
}

TEST(PageFields, ATaskHasWhatItsFrameworkSaysOfIt) {
  mesos::v1::TaskInfo info;
  info.set_name("front");
  info.set_data(std::string(100'000, 'x'));
  info.mutable_command()->set_value("sleep 1");
  auto& label = *info.mutable_labels()->add_labels();
  label.set_key("a\"");
  info.mutable_discovery()->set_visibility(mesos::v1::DiscoveryInfo::CLUSTER);
  (*info.mutable_limits())["mem"].set_value(std::numeric_limits<double>::infinity());
  (*info.mutable_limits())["cpus"].set_value(1.5);
  EXPECT_EQ(text_of(task_fields(task_of(info))),
            R"(name="front" labels=[{"key":"a\""}] discovery={"visibility":"CLUSTER"} )"
            R"(limits={"cpus":1.5,"mem":"Infinity"})");
}

TEST(PageFields, LoginsForImagesAreNotShown) {
  mesos::v1::TaskInfo info;
  info.set_name("front");
  mesos::v1::ContainerInfo& container = *info.mutable_container();
  container.set_type(mesos::v1::ContainerInfo::MESOS);
  const auto add_login = [](mesos::v1::Image& image) {
    image.set_type(mesos::v1::Image::DOCKER);
    image.mutable_docker()->set_name("app");
    auto& login = *image.mutable_docker()->mutable_config();
    login.set_type(mesos::v1::Secret::VALUE);
    login.mutable_value()->set_data("secret");
  };
  add_login(*container.mutable_mesos()->mutable_image());
  add_login(*container.add_volumes()->mutable_image());
  const std::string text = text_of(task_fields(task_of(info)));
  EXPECT_NE(text.find(R"("name":"app")"), std::string::npos) << text;
  EXPECT_EQ(text.find("config"), std::string::npos) << text;
}

TEST(PageFields, NumbersThatJsonLacksAreTexts) {
  mesos::v1::TaskInfo info;
  info.mutable_health_check()->set_timeout_seconds(std::numeric_limits<double>::quiet_NaN());
  EXPECT_NE(text_of(task_fields(task_of(info))).find(R"("timeout_seconds":"NaN")"),
            std::string::npos);
}

TEST(PageFields, ADamagedPayloadShowsWhatCanBeRead) {
  mesos::v1::TaskInfo info;
  info.set_name("front");
  const std::string whole = info.SerializePartialAsString();
  for (const std::string& rest : {std::string("\x2a\xff\xff"), std::string("\x07"),
                                  std::string("\x3a\x05 ab"), std::string("\x51x")}) {
    const TaskInfo task{.name = Text("id"), .payload = Text(whole + rest)};
    EXPECT_EQ(text_of(task_fields(task)), R"(name="front")");
  }
}

TEST(PageFields, AFrameworkAlwaysHasHostnameAndWebInterface) {
  EXPECT_EQ(text_of(framework_fields({.partition_aware = true})),
            R"(capabilities=["PARTITION_AWARE"] hostname="" webui_url="")");
  mesos::v1::FrameworkInfo info;
  info.set_hostname("h");
  info.add_capabilities()->set_type(mesos::v1::FrameworkInfo::Capability::MULTI_ROLE);
  info.add_capabilities()->set_type(mesos::v1::FrameworkInfo::Capability::TASK_KILLING_STATE);
  info.mutable_labels();
  EXPECT_EQ(text_of(framework_fields({.payload = Text(info.SerializePartialAsString())})),
            R"(capabilities=["MULTI_ROLE","TASK_KILLING_STATE"] hostname="h" webui_url="" )"
            R"(labels=[])");
}

TEST(PageFields, ResourcesHaveTheirReservationInBothForms) {
  EXPECT_EQ(resources_json(*parse_resources("cpus:1")),
            R"([{"name":"cpus","type":"SCALAR","scalar":{"value":1},"role":"*"}])");
  const std::string reserved = resources_json(*parse_resources("cpus(eng):1"));
  EXPECT_NE(reserved.find(R"("role":"eng")"), std::string::npos) << reserved;
  EXPECT_NE(reserved.find(R"("reservations":[{)"), std::string::npos) << reserved;
  EXPECT_EQ(resources_json(Resources()), "[]");
}

TEST(ContainerStatus, IsAddedToWhatIsKnown) {
  const ContainerFacts facts{
      .executor = "t", .container = "c", .parent = "p", .pid = 7, .ip = "10.0.0.1"};
  EXPECT_EQ(text_of(status_fields(with_container({}, facts))),
            R"(container_status={"network_infos":[{"ip_addresses":[{"protocol":"IPv4",)"
            R"("ip_address":"10.0.0.1"}]}],"executor_pid":7,"container_id":{"value":"c",)"
            R"("parent":{"value":"p"}}})");
  EXPECT_EQ(executor_in(with_container({}, facts)), "t");
}

TEST(ContainerStatus, KeepsWhatAnExecutorHasSaid) {
  mesos::v1::TaskStatus said;
  said.mutable_executor_id()->set_value("e");
  said.mutable_labels()->add_labels()->set_key("k");
  said.mutable_container_status()->add_network_infos()->set_name("own");
  const Text all = with_container(Text(said.SerializePartialAsString()),
                                  {.executor = "t", .container = "c", .pid = {}, .ip = "1.2.3.4"});
  EXPECT_EQ(text_of(status_fields(all)),
            R"(labels=[{"key":"k"}] container_status={"network_infos":[{"name":"own"}],)"
            R"("container_id":{"value":"c"}})");
  EXPECT_EQ(executor_in(all), "e");
}

}  // namespace
}  // namespace meseta::api::page_fields_test
