#include "api/stored_task.hpp"

#include <gtest/gtest.h>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api::stored_task_test {
namespace {

// It has this value in each place for an inline secret.
std::string payload_with(const std::string& value) {
  mesos::v1::Secret secret;
  secret.mutable_value()->set_data(value);
  mesos::v1::TaskInfo task;
  auto& environment = *task.mutable_command()->mutable_environment();
  environment.add_variables()->set_value("plain");
  environment.add_variables()->mutable_secret()->mutable_reference()->set_name("password");
  *environment.add_variables()->mutable_secret() = secret;
  auto& of_service = *environment.add_variables();
  of_service.set_type(mesos::v1::Environment::Variable::SECRET);
  of_service.set_value(value);
  *task.mutable_health_check()->mutable_command() = task.command();
  *task.mutable_check()->mutable_command()->mutable_command() = task.command();
  auto& container = *task.mutable_container();
  auto& image = *container.mutable_mesos()->mutable_image();
  *image.mutable_docker()->mutable_config() = secret;
  image.mutable_docker()->mutable_credential()->set_secret(value);
  *container.add_volumes()->mutable_image() = image;
  *container.add_volumes()->mutable_source()->mutable_secret() = secret;
  auto& csi = *container.add_volumes()->mutable_source()->mutable_csi_volume();
  (*csi.mutable_static_provisioning()->mutable_node_stage_secrets())["a"] = secret;
  (*csi.mutable_static_provisioning()->mutable_node_publish_secrets())["a"] = secret;
  return task.SerializePartialAsString();
}

Ref<Record> accepted(const std::string& payload) {
  return make_ref(Record(TaskAccepted{.task = make_ref(TaskInfo{.payload = Text(payload)})}));
}

TEST(StoredTasks, LoseEachInlineValueAndNothingElse) {
  const Ref<Record> stored = without_task_secrets(accepted(payload_with("sesame")));
  EXPECT_EQ(std::get<TaskAccepted>(*stored).task->payload.str(), payload_with(""));
}

TEST(StoredTasks, WithoutSuchValuesAreNotCopied) {
  for (const Ref<Record>& record :
       {accepted(payload_with("")), accepted("\xff"), make_ref(Record(TaskForgotten{}))}) {
    EXPECT_EQ(&*without_task_secrets(record), &*record);
  }
}

}  // namespace
}  // namespace meseta::api::stored_task_test
