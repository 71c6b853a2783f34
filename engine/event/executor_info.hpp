// ExecutorInfo is the description of an executor: the process that runs a framework's tasks.
#pragma once

#include "engine/base/text.hpp"
#include "engine/event/fields.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

struct ExecutorInfo {
  Text name;  // The executor's id, which is unique among the framework's executors on one agent.
  // The executor's own resources. They are in use from the launch of its first task until the
  // executor ends.
  Resources resources;
  Text user;  // The user that the executor runs as. If empty, the framework's user is used.
  Text payload;
  // True if the executor is the framework's own program, which registers with the agent. False for
  // a built-in executor.
  bool custom = false;
  friend bool operator==(const ExecutorInfo&, const ExecutorInfo&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("resources", self.resources);
    v("user", self.user);
    v("payload", self.payload);
    visit_since(5, v, "custom", self.custom);
  }
};

}  // namespace meseta
