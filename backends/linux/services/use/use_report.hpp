// A UseReport holds one agent's latest measurements of service instances and their volumes. Each
// report replaces the agent's previous report.
//
// The encoded report begins with the agent's id. Readers ignore any bytes after the fields that
// they know, so a later release can append fields.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/services/use/use_figures.hpp"
#include "engine/event/info.hpp"

namespace meseta {

inline constexpr Duration kUseReportInterval = seconds(10);
// How long the master keeps an agent's figures without a new report. It allows for two lost or late
// reports.
inline constexpr Duration kUseReportLifetime = seconds(35);

struct ContainerUse {
  FrameworkId framework;
  std::string task;
  UseFigures figures;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.framework, self.task, self.figures);
  }
};

struct VolumeUse {
  std::string id;
  std::uint64_t used = 0;  // The number of bytes that the volume holds.
  // The agent does not send the following fields. The master fills them in.
  std::uint64_t size = 0;
  std::string hostname = {};
  std::string principal = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.id, self.used);
  }
};

struct UseReport {
  AgentId agent;
  std::vector<ContainerUse> containers;
  std::vector<VolumeUse> volumes;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.agent, self.containers, self.volumes);
  }
};

[[nodiscard]] std::string encoded_use(const UseReport& report);
// Returns the agent id at the start of an encoded report, or an invalid id if it cannot be decoded.
[[nodiscard]] AgentId sender_of_use(std::string_view bytes);
// Decodes a report. Returns nullopt if the bytes are damaged.
[[nodiscard]] std::optional<UseReport> decoded_use(std::string_view bytes);

// Returns true if the framework runs a namespace or the services of a state folder.
[[nodiscard]] bool runs_services(const FrameworkInfo& framework);
// Returns true if the task belongs to an instance of a service. `owner` is the task's framework. If
// it is null, only the task's name is checked.
[[nodiscard]] bool is_instance_task(const Text& task, const Ref<FrameworkInfo>& owner);

}  // namespace meseta
