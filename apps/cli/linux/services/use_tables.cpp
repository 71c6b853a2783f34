#include "cli/linux/services/use_tables.hpp"

#include <algorithm>
#include <map>

#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/services/use/oversized_volumes.hpp"
#include "backends/linux/services/use/use_advice.hpp"
#include "cli/linux/cluster/use_cells.hpp"
#include "engine/base/try.hpp"
#include "services/printed_commands.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

// The timeout for fetching the usage of a state folder's services. It is short because the rest of
// `meseta ps` needs no master and should not wait for an election.
constexpr Duration kFolderUseTimeout = seconds(2);

const ServiceUse& use_of_service(const ServicesView& view, const std::string& name) {
  static const ServiceUse kUnknown;
  const auto found = std::ranges::lower_bound(view.use, name, {}, &ServiceUse::name);
  return found == view.use.end() || found->name != name ? kUnknown : *found;
}

// Returns the measurement of each volume that the service uses, keyed by index. The value is null
// for a volume that has not been measured.
std::map<std::uint32_t, const VolumeUse*> used_volumes(const services::ServiceStatus& service,
                                                       const ServiceUse& use) {
  std::map<std::pair<std::string_view, std::string_view>, const VolumeUse*> measured;
  for (const VolumeUse& one : use.volumes) measured[{one.id, one.hostname}] = &one;
  std::map<std::uint32_t, const VolumeUse*> all;
  for (const services::VolumeStatus& one : service.volumes) {
    if (one.state == "used") all[one.index] = measured[{one.id, one.hostname}];
  }
  return all;
}

std::string sidecar_restarts_text(const ServiceUse& use) {
  std::string text;
  for (const InstanceUse& one : use.instances) {
    const std::uint64_t kills = one.figures.memory_kills.value_or(0);
    if (one.figures.restarts.value_or(0) == 0) continue;
    text += without_controls(one.task) + " has had " +
            counted(*one.figures.restarts, "sidecar restart") +
            (kills == 0 ? "" : ", " + std::to_string(kills) + " after an out-of-memory kill") +
            "; see `meseta logs " + without_controls(use.name) + " --stderr`\n";
  }
  return text;
}

// Reassigns the measured volumes in `all` to the services that own them according to `view`. The
// master does not know the services of a state folder, so it lists each volume under the service
// name in the volume's id, which is wrong if the service was renamed.
void reassign_volumes(const ServicesView& view, std::vector<ServiceUse>& all) {
  std::multimap<std::string, VolumeUse> volumes;
  std::map<std::string, ServiceUse> by_name;
  for (ServiceUse& use : all) {
    for (const VolumeUse& one : std::exchange(use.volumes, {})) volumes.emplace(one.id, one);
    by_name[use.name] = use;
  }
  for (const services::ServiceStatus& service : view.services) {
    for (const services::VolumeStatus& one : service.volumes) {
      for (auto [found, end] = volumes.equal_range(one.id); found != end; ++found) {
        const ServiceUse fresh{.name = service.name,
                               .framework_id = view.framework_id,
                               .framework = all.front().framework};
        by_name.try_emplace(service.name, fresh).first->second.volumes.push_back(found->second);
      }
    }
  }
  all.clear();
  for (auto& [name, use] : by_name) all.push_back(std::move(use));
}

struct AdvisedService {
  const ServicesView* view;
  std::string name;
  UseAdvice advice;
};

struct AllAdvice {
  std::vector<AdvisedService> rows;
  // The number of services that have not been measured long enough to lower their requests.
  std::uint64_t barely_measured = 0;
};

AllAdvice advice_of_views(const std::vector<ServicesView>& views) {
  AllAdvice all;
  const Time now{utc_now()};
  for (const ServicesView& view : views) {
    for (const services::ServiceStatus& service : view.services) {
      const std::vector<UsePeaks>& peaks = use_of_service(view, service.name).peaks;
      for (UseAdvice& one : advice_for(service, peaks, now))
        all.rows.push_back({&view, service.name, std::move(one)});
      const auto is_known = [](const UsePeaks& one) {
        return one.measured_for >= kDownsizeHistoryMin;
      };
      if (service.state != "down" && std::ranges::none_of(peaks, is_known)) ++all.barely_measured;
    }
  }
  return all;
}

std::string advised_amount(const std::string& key, std::int64_t amount) {
  const auto size = static_cast<double>(std::abs(amount));
  return (amount < 0 ? "-" : "") +
         (key == "cpus" ? readable_number(size / 1000) : readable_size(size));
}

std::string balance_text(const std::vector<AdvisedService>& rows) {
  std::map<std::string, std::int64_t> sums;
  for (const AdvisedService& one : rows) sums[one.advice.key] += one.advice.saving;
  std::vector<std::string> parts;
  for (const auto& [key, sum] : sums) {
    if (sum == 0) continue;
    parts.push_back((sum > 0 ? "free " : "need ") + advised_amount(key, std::abs(sum)) +
                    (sum > 0 ? "" : " more") + (key == "cpus" ? " cpus" : " memory"));
  }
  return parts.empty() ? "" : "These changes " + join_texts(parts, " and ") + ".\n";
}

}  // namespace

Result<void> add_use_to(std::vector<ServicesView>& views, const MasterQuery& masters,
                        const std::string& service, Detail detail) {
  const auto is_empty = [](const ServicesView& view) { return view.services.empty(); };
  if (std::ranges::all_of(views, is_empty)) return {};
  std::string query = detail == Detail::Full ? "instances=true" : "instances=false";
  const ServicesView& first = views.front();
  if (!service.empty() && !first.space.empty()) query += "&service=" + percent_encoded(service);
  if (views.size() == 1) {
    if (first.framework_id.empty()) return {};
    query += "&framework_id=" + percent_encoded(first.framework_id);
  }
  MasterQuery master =
      first.space.empty() ? masters.with_timeout(kFolderUseTimeout) : masters.copy();
  auto all = ask_for_use(master, query);
  TRY(all);
  for (ServicesView& view : views) {
    for (const ServiceUse& one : *all) {
      if (one.framework_id == view.framework_id) view.use.push_back(one);
    }
    if (view.space.empty()) reassign_volumes(view, view.use);
    std::erase_if(view.use, [&](const ServiceUse& one) { return view.find(one.name) == nullptr; });
  }
  return {};
}

void note_oversized_volumes(ServicesView& view) {
  for (services::ServiceStatus& service : view.services) {
    const auto all = oversized_volumes(service, use_of_service(view, service.name));
    if (all.empty()) continue;
    service.detail += (service.detail.empty() ? "" : "; ") + all.front();
    if (all.size() > 1)
      service.detail += "; " + std::to_string(all.size()) + " volumes are too full";
  }
}

std::string use_table(const ServicesView& view, const services::ServiceStatus& service) {
  const ServiceUse& use = use_of_service(view, service.name);
  std::map<std::string_view, std::optional<UseFigures>> figures;
  for (const InstanceUse& one : use.instances) figures[one.task] = one.figures;
  auto volumes = used_volumes(service, use);
  const bool has_volumes = !volumes.empty();
  TableRows rows{{"USE OF"}};
  add_use_headings(rows.front());
  if (has_volumes) rows.front().emplace_back("VOLUME");
  for (const services::InstanceStatus& one : service.instances) {
    add_use_cells(figures[one.task], rows.emplace_back(1, one.task));
    if (!has_volumes) continue;
    const auto volume = volumes.extract(one.index.value_or(UINT32_MAX));
    rows.back().push_back(fill_cell(volume ? volume.mapped() : nullptr));
  }
  // Also list volumes that have no instance, because a full volume can be the reason why its
  // instance is not running.
  for (const auto& [index, volume] : volumes) {
    add_use_cells({}, rows.emplace_back(1, "index " + std::to_string(index)));
    rows.back().push_back(fill_cell(volume));
  }
  if (rows.size() == 1) return "";
  const std::string why = without_controls(view.use_problem);
  return "\n" + shown_table(std::move(rows), 1) +
         services::with_namespace_in_commands(sidecar_restarts_text(use), view.space) +
         (why.empty() ? "" : "Not known: " + why + "\n");
}

std::string advice_text(const std::vector<ServicesView>& views, bool name_spaces) {
  const AllAdvice all = advice_of_views(views);
  TableRows rows{{"NAME", "KEY", "NOW", "ADVISED", "FREES", "KNOWN", "WHY"}};
  if (name_spaces) rows.front().insert(rows.front().begin(), "NAMESPACE");
  for (const auto& [view, name, one] : all.rows) {
    rows.push_back({one.companion.empty() ? name : name + "." + one.companion, one.key,
                    advised_amount(one.key, one.present), advised_amount(one.key, one.advised),
                    one.saving == 0 ? "-" : advised_amount(one.key, one.saving),
                    readable_age(static_cast<double>(one.measured_for / seconds(1))), one.why});
    if (name_spaces)
      rows.back().insert(rows.back().begin(), view->space.empty() ? "(folder)" : view->space);
  }
  const std::size_t columns = rows.front().size();
  std::string text = all.rows.empty()
                         ? "No advice.\n"
                         : shown_table(std::move(rows), columns) + "\n" + balance_text(all.rows);
  if (all.barely_measured == 0) return text;
  return text + "This leader has measured " + counted(all.barely_measured, "service") +
         " for less than an hour, which is not long enough to recommend lower requests.\n";
}

std::string advice_json(const std::vector<ServicesView>& views) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  json.key("advice").open_array();
  for (const auto& [view, name, one] : advice_of_views(views).rows) {
    const std::int64_t unit = one.key == "cpus" ? 1 : 1000;
    json.open_object(JsonWriter::Shape::Flat);
    if (!view->space.empty()) json.key("namespace").text(view->space);
    json.key("name").text(name);
    json.key("companion").text(one.companion);
    json.key("key").text(one.key);
    json.key("now").fixed(one.present * unit, 3);
    json.key("advised").fixed(one.advised * unit, 3);
    json.key("frees").fixed(one.saving * unit, 3);
    json.key("known_seconds").fixed(one.measured_for / milliseconds(1), 3);
    json.key("why").text(one.why);
    json.close();
  }
  json.close();
  json.close();
  return shown_json(text + "\n");
}

}  // namespace meseta::cli
