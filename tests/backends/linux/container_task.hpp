// run_of() is the builder of a launcher's RunTask from a TaskInfo in JSON.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "api/client_task.hpp"
#include "engine/event/messages.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

// `json` is the TaskInfo of the v1 API, `info` the engine's.
inline RunTask run_of(FrameworkId framework, TaskInfo info, const std::string& json) {
  const auto task = api::read_task(json, {.name = info.name.str()});
  EXPECT_TRUE(task.has_value()) << task.error().message;
  info.resources = make_ref(*parse_resources("cpus:0.5;mem:64;disk:1"));
  if (task) info.payload = Text(task->info);
  return {.framework = framework, .task = make_ref(std::move(info))};
}

// The task `t` with the command as its health check.
inline RunTask checked_by(FrameworkId framework, const std::string& command, Duration timeout) {
  const auto task = api::read_task(
      R"({"command": {"value": ""}, "health_check": {"type": "COMMAND", "command": {"value": )" +
          json_quoted(command) + "}}}",
      {.name = "t"});
  const Supervision terms{.health = {.kind = CheckKind::Command, .timeout = timeout}};
  return {.framework = framework,
          .task = make_ref(TaskInfo{
              .name = Text("t"), .payload = Text(task->info), .supervision = make_ref(terms)})};
}

}  // namespace meseta
