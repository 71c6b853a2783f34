// A UseReport is all that one agent has measured of services. It replaces the one before.
//
// It begins with the agent's id. Readers skip what follows the fields that they know, so a later
// release can append others.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/services/use/use_figures.hpp"
#include "engine/event/info.hpp"

namespace meseta {

inline constexpr Duration kUseReportInterval = seconds(10);
// Two reports may be lost or late before the figures of an agent vanish.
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
  std::uint64_t used = 0;  // Bytes.
  // The master adds these.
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
// Invalid if the bytes begin with no id.
[[nodiscard]] AgentId sender_of_use(std::string_view bytes);
// Nothing if the bytes are damaged.
[[nodiscard]] std::optional<UseReport> decoded_use(std::string_view bytes);

// Whether it is the framework of a namespace or of a state folder.
[[nodiscard]] bool keeps_services(const FrameworkInfo& framework);
// Whether the task belongs to an instance. Without an owner its name decides.
[[nodiscard]] bool is_of_instance(const Text& task, const Ref<FrameworkInfo>& owner);

}  // namespace meseta
