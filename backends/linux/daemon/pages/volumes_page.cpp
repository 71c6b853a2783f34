#include "backends/linux/daemon/pages/volumes_page.hpp"

#include <array>
#include <utility>

#include "backends/linux/containers/isolators/disk_quota.hpp"
#include "text/json_writer.hpp"

namespace meseta {

namespace {

std::string measured_volumes(const VolumeSurvey& survey, const Approver& roles) {
  constexpr std::array kStates{"ready", "missing", "unknown"};
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("volumes").open_array();
  for (const auto& [volume, path, state, why] : survey.run()) {
    if (!roles.permits({.value = Text(volume.role.empty() ? "*" : volume.role)})) continue;
    const bool missing = state == SurveyedVolume::State::Missing;
    json.open_object();
    json.key("id").text(volume.id);
    json.key("role").text(volume.role);
    json.key("path").text(path);
    json.key("size_bytes").number(static_cast<std::uint64_t>(volume.bytes));
    json.key("used_bytes").number(missing ? 0 : disk_use({path + "/."}));
    json.key("shared").boolean(volume.shared);
    json.key("state").text(kStates.at(static_cast<std::size_t>(state)));
    if (missing) json.key("why").text(why);
    json.close();
  }
  json.close();
  json.close();
  return body;
}

}  // namespace

PendingPage volumes_page(const LocalVolumes& volumes, std::size_t agent, Approver roles) {
  const auto reader = std::make_shared<const Approver>(std::move(roles));
  return [&volumes, agent, reader](const std::function<void(DiskPage)>& done) {
    const auto body = std::make_shared<std::string>();
    // Measure on the DiskUsage queue, which launches do not wait for. The second callback holds
    // `reader`, so that the approver is freed on the reactor's thread.
    volumes.reactor().run_in_background(
        Reactor::BackgroundQueue::DiskUsage,
        [body, survey = volumes.survey_of(agent), roles = reader.get()] {
          *body = measured_volumes(survey, *roles);
        },
        [body, done, reader] { done([body] { return json_response(std::move(*body)); }); });
  };
}

}  // namespace meseta
