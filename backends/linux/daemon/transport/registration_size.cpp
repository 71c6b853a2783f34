#include "backends/linux/daemon/transport/registration_size.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "engine/event/encoder.hpp"

namespace meseta {

void fit_registration(RegisterAgent& message, std::size_t bytes_max) {
  std::string bytes;
  const auto fits = [&](const auto& part) {
    bytes.clear();
    Encoder(bytes).encode(part);
    if (bytes.size() > bytes_max) return false;
    bytes_max -= bytes.size();
    return true;
  };
  // Each framework's description is counted only once, because the message encodes it only once.
  std::map<FrameworkId, Ref<FrameworkInfo>> owners;
  const auto fit_owner = [&](auto& owned) {
    const auto [known, first] = owners.try_emplace(owned.framework);
    if (first && fits(owned.owner)) known->second = owned.owner;
    owned.owner = known->second;
  };
  for (RegisterAgent::Running& task : message.tasks) fit_owner(task);
  for (RegisterAgent::Hosted& executor : message.executors) fit_owner(executor);
  for (RegisterAgent::Running& task : message.tasks) {
    if (!fits(task.details)) task.details = nullptr;
  }
  std::vector<CompletedTask>& completed = message.completed;
  completed.erase(completed.begin(),
                  std::find_if_not(completed.rbegin(), completed.rend(), fits).base());
}

}  // namespace meseta
