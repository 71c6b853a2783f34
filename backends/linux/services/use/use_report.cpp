#include "backends/linux/services/use/use_report.hpp"

#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/io/store/held_framework.hpp"
#include "engine/event/decoder.hpp"
#include "services/instance.hpp"
#include "services/stack.hpp"

namespace meseta {

namespace {

// The encoding of reports. It is fixed, because the agent and the master do not negotiate it.
constexpr std::uint32_t kUseEncoding = 12;

template <class T>
std::optional<T> decoded_use_part(std::string_view bytes) {
  Decoder decoder(kUseEncoding);
  decoder.feed(bytes);
  T value;
  decoder.decode(value);
  return decoder.ok() ? std::optional(std::move(value)) : std::nullopt;
}

}  // namespace

std::string encoded_use(const UseReport& report) {
  std::string bytes;
  Encoder(bytes, kUseEncoding).encode(report);
  return bytes;
}

AgentId sender_of_use(std::string_view bytes) {
  return decoded_use_part<AgentId>(bytes).value_or(AgentId());
}

std::optional<UseReport> decoded_use(std::string_view bytes) {
  return decoded_use_part<UseReport>(bytes);
}

bool runs_services(const FrameworkInfo& framework) {
  const Duration mark = framework.failover_timeout;
  return mark == kNamespaceFailoverTimeout || mark == services::kFailoverTimeout ||
         mark == kHeldFailoverTimeout;
}

bool is_instance_task(const Text& task, const Ref<FrameworkInfo>& owner) {
  if (owner && !runs_services(*owner)) return false;
  // Also check the form of the name. Marathon uses the same failover timeout as a state folder, but
  // has task names such as `web.4e5f-...`.
  const std::string_view name = task.view();
  const std::size_t end = name.find_first_not_of("0123456789", name.find('.') + 1);
  return services::launch_number_of(task) != 0 && (end == name.npos || name[end] == '.');
}

}  // namespace meseta
