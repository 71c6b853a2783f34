#include "backends/linux/daemon/pages/master_pages.hpp"

#include <algorithm>
#include <array>

#include "api/version.hpp"
#include "backends/linux/daemon/pages/cluster_timeline.hpp"
#include "backends/linux/daemon/pages/metrics_page.hpp"
#include "backends/linux/daemon/pages/task_filter.hpp"
#include "backends/linux/daemon/pages/walks.hpp"
#include "backends/linux/io/net/redirect.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::string_view kRegistryPage = "/registrar(1)/registry";
constexpr std::array<std::string_view, 8> kPages{"/state",         "/slaves",    "/frameworks",
                                                 "/summary",       "/tasks",     "/roles",
                                                 "/state-summary", kRegistryPage};

// All query parameters that affect the content of these pages. Only these go into the key of a
// shared answer, because browsers add other parameters that differ in each request.
constexpr std::array kPageParameters{"slave_id", "framework_id", "task_id",    "limit", "offset",
                                     "order",    "agent",        "task_limit", "show",  "state",
                                     "service",  "search",       "details",    "part"};

bool wants_part(std::string_view path, const HttpRequest& request) {
  return path == "/state" && !request.parameter("part").empty();
}

Result<void> check_parameters(std::string_view path, const HttpRequest& request) {
  if (wants_part(path, request)) TRY(first_agent_of_part(request));
  if (path == "/tasks") TRY(TaskFilter::of(request));
  if (path == "/frameworks") TRY(task_limit_of(request));
  if (path != "/summary") return {};
  const auto parts = SummaryParts::of(request);
  TRY(parts);
  if (parts->totals && !(request.parameter("slave_id") + request.parameter("agent")).empty())
    return refuse(
        "The totals cover all agents and cannot be filtered; to filter by slave_id or agent, use "
        "show=slaves");
  return {};
}

std::string master_pid(const DaemonInfo& info) {
  return info.process + "@" + info.ip + ":" + std::to_string(info.port);
}

// Writes the master's capabilities, which are the same as in the SUBSCRIBED event.
void write_capabilities(JsonWriter& json) {
  json.key("capabilities").open_array(JsonWriter::Shape::Flat);
  for (const char* const capability : api::kMasterCapabilities) json.text(capability);
  json.close();
}

void write_empty_list(const char* key, const Page& page) {
  begin_list(page, key);
  end(page);
}

}  // namespace

std::optional<HttpResponse> MasterPages::get(std::string_view path, const HttpRequest& request,
                                             const Subject& reader) {
  shared_.drop_old_parts();
  if (const auto format = metric_format_of(path)) {
    const MasterStatus status = info_.master_status();
    auto statuses = format == MetricFormat::Prometheus ? source_.all() : ServiceSource::Statuses();
    std::erase_if(statuses,
                  [&](const auto& one) { return !source_.is_visible(one.first, reader); });
    return metrics_page({.master = master_,
                         .counters = counters_,
                         .uptime = loop_clock_.now() - since_,
                         .registry_read = status.registry_read,
                         .registry_bytes = status.registry_bytes,
                         .subscribers = status.subscribers,
                         .pages_shared = shared_.joined(),
                         .tasks_unreachable = master_history_.removed().in_state_unreachable(),
                         .knows_leader = status.knows_leader,
                         .reaches_store = status.reaches_store,
                         .v0_authentications = status.v0_authentications,
                         .security = info_.security_metrics,
                         .statuses = std::move(statuses),
                         .measurements = source_.measured()},
                        master_history_, *format, reader, clock_);
  }
  if (path == "/readyz" || path == "/leaderz") {
    const MasterStatus status = info_.master_status();
    if (!status.knows_leader) return readiness(false, no_leader_text(status.why_no_leader));
    return readiness(path == "/readyz" || master_.leading(), "This master is not the leader");
  }
  if (path == "/redirect") {
    if (!master_.leading()) return refused(503, "This master is not the leader");
    const std::string place = "//" + info_.hostname + ":" + std::to_string(info_.port);
    return HttpResponse{.status = 307, .headers = {{"Location", place}}};
  }
  if (path == "/timeline" && timeline_) {
    if (!master_.leading()) return refused(503, "This master is not the leader");
    return timeline_->page(request, reader, clock_.now());
  }
  if (std::find(kPages.begin(), kPages.end(), path) == kPages.end()) return std::nullopt;
  if (!master_.leading()) return refused(503, "This master is not the leader");
  if (const auto valid = check_parameters(path, request); !valid)
    return refused(400, valid.error().message);
  const bool large = master_.tasks() + master_.registry().agents().size() >= kShareThreshold;
  return large ? shared_page(path, request, reader) : unshared_page(path, request, reader);
}

void MasterPages::start_timeline(Reactor& reactor, ServiceSource source) {
  source_ = std::move(source);
  timeline_ = std::make_shared<ClusterTimeline>(master_, master_history_.removed(), source_);
  timeline_->start_sampling(reactor);
}

bool MasterPages::make_room() {
  std::erase_if(writers_, [](const auto& writer) { return writer.expired(); });
  if (writers_.size() < kPagesMax) return true;
  const auto slowest = std::min_element(
      writers_.begin(), writers_.end(),
      [](const auto& a, const auto& b) { return a.lock()->read < b.lock()->read; });
  if (clock_.now() - slowest->lock()->read < kStallTimeout) return false;
  slowest->lock()->writer = nullptr;
  writers_.erase(slowest);
  return true;
}

HttpResponse MasterPages::unshared_page(std::string_view path, const HttpRequest& request,
                                        const Subject& reader) {
  if (!make_room())
    return refused(503, "Too many pages are being generated: at most " + std::to_string(kPagesMax) +
                            " at the same time");
  const auto writer =
      std::make_shared<PageWriter>(master_, master_history_, clock_, info_, request, reader);
  const auto open = std::make_shared<OpenPage>(OpenPage{writer, clock_.now()});
  writers_.push_back(open);
  add_steps(path, writer->page());
  HttpResponse response = json_response({});
  response.next_part = [open, &clock = clock_](std::string& text) {
    open->read = clock.now();
    return open->writer ? open->writer->write(text) : HttpPart::Broken;
  };
  return response;
}

HttpResponse MasterPages::shared_page(std::string_view path, const HttpRequest& request,
                                      const Subject& reader) {
  std::string key(path);
  for (const char* const name : kPageParameters)
    key += "&" + percent_encoded(request.parameter(name));
  if (request.header_list("Cache-Control").find("no-cache") == std::string_view::npos) {
    if (auto joined = shared_.join(key, reader)) return *std::move(joined);
  }
  HttpResponse response = unshared_page(path, request, reader);
  if (!response.next_part) return response;
  // Abort the answer if the epoch or the ACLs change. With new ACLs, the first reader might be
  // allowed to see more than the readers that share its answer.
  const auto current = [this, epoch = master_.epoch(), acls = master_.authorizer().version()] {
    return master_.epoch() == epoch && master_.authorizer().version() == acls;
  };
  response.next_part = [current, rest = std::move(response.next_part)](std::string& text) {
    return current() ? rest(text) : HttpPart::Broken;
  };
  const auto fits = [this, current, first = reader](const Subject& other) {
    const Authorizer& acls = master_.authorizer();
    return current() && info_.team_of(first) == info_.team_of(other) &&
           View(master_, first).same_as(View(master_, other)) &&
           acls.permits(first, Action::ViewFlags, {}) == acls.permits(other, Action::ViewFlags, {});
  };
  return shared_.share(std::move(key), fits, std::move(response));
}

void MasterPages::add_steps(std::string_view path, const Page& page) const {
  if (wants_part(path, page.request)) {
    if (!*first_agent_of_part(page.request)) page.steps.once([this, &page] { write_flags(page); });
    return write_state_part(page);
  }
  const bool all = path == "/state";
  if (all) {
    page.steps.once([this, &page] {
      write_master(page);
      write_flags(page);
    });
  }
  if (path == "/summary") {
    const SummaryParts parts = *SummaryParts::of(page.request);
    if (parts.totals) page.steps.once([this, &page] { write_master(page); });
    write_sums(page, parts);
  }
  if (all || path == "/slaves") {
    // Write the recovered agents first, so that an agent that reregisters in the meantime still
    // appears in the list `slaves`.
    write_recovered_slaves(page);
    write_slaves(page, !all);
  }
  if (path == "/slaves") write_unreachable_slaves(page);
  if (all || path == "/frameworks") {
    const std::uint64_t task_limit = all ? UINT64_MAX : *task_limit_of(page.request);
    write_frameworks(page, task_limit);
    // Write the completed frameworks second, so that a framework that completes in the meantime
    // still appears in this list.
    write_completed_frameworks(page, task_limit);
    write_empty_list("unregistered_frameworks", page);
  }
  if (all) write_empty_list("orphan_tasks", page);
  if (path == "/tasks") write_tasks(page);
  if (path == "/roles") write_roles(page);
  if (path == kRegistryPage) {
    page.json.key("master").open_object();
    write_master_info("info", page.json);
    page.json.close();
    write_registry(page);
  }
  if (path == "/state-summary") {
    page.json.key("hostname").text(info_.hostname);
    if (!info_.cluster.empty()) page.json.key("cluster").text(info_.cluster);
    write_summary(page);
  }
}

void MasterPages::write_master(const Page& page) const {
  JsonWriter& json = page.json;
  write_version(json);
  json.key("id").text(info_.id);
  json.key("hostname").text(info_.hostname);
  if (!info_.cluster.empty()) json.key("cluster").text(info_.cluster);
  write_time("start_time", since_, json);
  write_time("elected_time", master_history_.elected(), json);
  write_leader(json);
  write_capabilities(json);
  write_domain(info_.domain, json);
  const PeerCounts agents = count_agents(master_);
  json.key("activated_slaves").number(agents.active);
  json.key("deactivated_slaves").number(agents.inactive());
  json.key("unreachable_slaves").number(master_.registry().unreachable().size());
}

void MasterPages::write_flags(const Page& page) const {
  JsonWriter& json = page.json;
  if (!master_.authorizer().permits(page.reader, Action::ViewFlags, {})) return;
  if (info_.flags.contains("log_dir")) json.key("log_dir").text(info_.flags.at("log_dir"));
  json.key("flags").open_object();
  for (const auto& [name, value] : info_.flags) json.key(name).text(value);
  json.close();
}

void MasterPages::write_leader(JsonWriter& json) const {
  const std::string pid = master_pid(info_);
  json.key("pid").text(pid);
  json.key("leader").text(pid);
  write_master_info("leader_info", json);
}

void MasterPages::write_master_info(std::string_view key, JsonWriter& json) const {
  json.key(key).open_object(JsonWriter::Shape::Flat);
  json.key("id").text(info_.id);
  json.key("pid").text(master_pid(info_));
  json.key("hostname").text(info_.hostname);
  json.key("port").number(info_.port);
  json.key("version").text(api::kMesosVersion);
  write_capabilities(json);
  write_domain(info_.domain, json);
  json.close();
}

}  // namespace meseta
