#include "backends/linux/containers/containerizers/docker/engine_worker.hpp"

#include <poll.h>
#include <sys/eventfd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <ctime>
#include <iterator>

#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/containerizers/docker/pulled_images.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

constexpr int kEngineRetryMs = 1'000;
constexpr int kImageRemovalMs = 60'000;
// The timeout for the last attempt at each removal. It is short because the agent's process is
// exiting.
constexpr Duration kLastRemovalTimeout = seconds(2);
// After the engine has refused a removal this often, the container is left for the next sweep.
constexpr int kRefusalsMax = 60;
// The maximum number of pending removals. Further containers are dropped from the list, and are
// later found as orphans.
constexpr std::size_t kRemovalsMax = 10'000;

// Returns true if the agent still has the task folder of a container. `label` is the value of the
// container's kFolderLabel, which has the form `ID FOLDER`.
bool has_folder(const std::string& label) {
  const std::size_t space = std::min(label.find(' '), label.size() - 1);
  return TaskFolder::belongs_to(label.substr(space + 1), label.substr(0, space));
}

// A filter for the Docker API, as pairs of a field name and one value.
using DockerFilter = std::vector<std::pair<std::string, std::string>>;
std::string query_of(const DockerFilter& filter) {
  const auto listed = [](const std::string& value) { return json_array({json_quoted(value)}); };
  return "filters=" + percent_encoded(json_object(filter, listed));
}

// Returns the query that selects the containers that have an agent label and also match `more`.
std::string agents_filter(DockerFilter more) {
  more.emplace(more.begin(), "label", kAgentLabel);
  return query_of(more);
}

}  // namespace

EngineWorker::EngineWorker(DockerOptions options)
    : options_(std::move(options)),
      wake_event_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)),
      stop_event_(eventfd(0, EFD_CLOEXEC)) {}

EngineWorker::~EngineWorker() {
  eventfd_write(stop_event_.get(), 1);
  if (thread_.joinable()) thread_.join();
}

void EngineWorker::update(const std::string& name, const ContainerConfig& resources) {
  const std::lock_guard lock(mutex_);
  incoming_.updates.insert_or_assign(name, resources);
  wake();
}

void EngineWorker::remove(const std::string& name, const std::string& socket) {
  const std::lock_guard lock(mutex_);
  incoming_.removals.insert_or_assign(name, socket);
  wake();
}

void EngineWorker::remove_orphans(const std::string& label) {
  const std::lock_guard lock(mutex_);
  incoming_.labels.insert(label);
  incoming_.sweep = true;
  wake();
}

void EngineWorker::limit_images(const std::string& work) {
  const std::lock_guard lock(mutex_);
  incoming_.work_folders.insert(work);
  wake();
}

void EngineWorker::wake() {
  eventfd_write(wake_event_.get(), 1);
  if (!thread_.joinable()) thread_ = std::thread([this] { run(); });
}

void EngineWorker::run() {
  const WaitLimit wait_limit{.timeout = options_.timeout, .cancel = stop_event_.get()};
  while (await_work()) {
    take_jobs();
    // Use a new client in each round, because a restarted engine can have another API version.
    DockerEngine engine(options_.socket, wait_limit);
    send_updates(engine);
    if (!jobs_.labels.empty()) follow_events(engine);
    if (jobs_.sweep) sweep(engine);
    send_removals(wait_limit);
    remove_images(engine);
  }
  take_jobs();
  send_removals({.timeout = kLastRemovalTimeout});
}

bool EngineWorker::await_work() {
  std::array<pollfd, 3> all{
      {{stop_event_.get(), POLLIN, 0}, {wake_event_.get(), POLLIN, 0}, {-1, 0, 0}}};
  if (events_) all[2] = {events_->descriptor(), events_->events(), 0};
  const bool done = jobs_.updates.empty() && jobs_.removals.empty() && !jobs_.sweep &&
                    (events_ || jobs_.labels.empty());
  poll(all.data(), all.size(), done ? kImageRemovalMs : kEngineRetryMs);
  return all[0].revents == 0;
}

void EngineWorker::take_jobs() {
  eventfd_t count = 0;
  eventfd_read(wake_event_.get(), &count);
  const std::lock_guard lock(mutex_);
  for (auto& [name, resources] : incoming_.updates) jobs_.updates[name] = std::move(resources);
  for (const auto& [name, socket] : incoming_.removals) {
    jobs_.updates.erase(name);
    if (jobs_.removals.size() < kRemovalsMax) jobs_.removals[name] = socket;
  }
  jobs_.labels.merge(incoming_.labels);
  jobs_.work_folders.merge(incoming_.work_folders);
  jobs_.sweep = jobs_.sweep || incoming_.sweep;
  incoming_ = {};
}

void EngineWorker::follow_events(DockerEngine& engine) {
  if (!events_) {
    // An engine may answer the request before it starts to forward events. With `since`, it also
    // sends the events from that gap.
    const std::string path = "/events?since=" + std::to_string(std::time(nullptr)) + "&";
    auto call = engine.begin("GET", path + query_of({{"type", "container"}, {"event", "create"}}));
    if (!call) return;
    events_ = *std::move(call);
    lines_ = {};
  }
  const bool subscribed = events_->status() == 200;
  const bool open = events_->send_and_receive() && !events_->done();
  // A new subscription has no events for containers that were created earlier, so check all
  // containers.
  if (!subscribed && events_->status() == 200) jobs_.sweep = true;
  for (const JsonValue& event : lines_.read(events_->take())) {
    const JsonValue* const actor = event.find("Actor");
    if (actor != nullptr) note_created(engine, value_at(*actor, "ID"), actor->find("Attributes"));
  }
  if (!open) events_.reset();
}

// Checks whether a newly created container is an orphan. If the event has no agent label, the
// container is inspected, because the events of Podman 4 lack the container's labels.
void EngineWorker::note_created(DockerEngine& engine, const std::string& id,
                                const JsonValue* labels) {
  if (labels != nullptr && labels->find(kAgentLabel) != nullptr) return note_if_orphan(id, labels);
  const auto answer = engine.request("GET", "/containers/" + percent_encoded(id) + "/json");
  jobs_.sweep = jobs_.sweep || !answer;
  const auto container = parse_json(answer ? answer->body : "").value_or(JsonValue());
  if (const JsonValue* const config = container.find("Config"))
    note_if_orphan(id, config->find("Labels"));
}

// Checks all containers of agents for orphans. They are listed page by page, the newest first,
// because an answer may have at most kJsonSizeMax bytes.
void EngineWorker::sweep(DockerEngine& engine) {
  constexpr std::size_t kPage = 50;
  const std::string list = "/containers/json?all=1&limit=" + std::to_string(kPage) + "&";
  for (DockerFilter older;;) {
    const auto answer = engine.request("GET", list + agents_filter(older));
    if (!answer || !answer->good()) return;
    const auto page = parse_json(answer->body).value_or(JsonValue());
    for (const JsonValue& each : page.items)
      note_if_orphan(value_at(each, "Id"), each.find("Labels"));
    if (page.items.size() != kPage) break;
    older = {{"before", value_at(page.items.back(), "Id")}};
  }
  jobs_.sweep = false;
}

void EngineWorker::note_if_orphan(const std::string& id, const JsonValue* labels) {
  const JsonValue* const agent = labels == nullptr ? nullptr : labels->find(kAgentLabel);
  if (agent == nullptr || !jobs_.labels.contains(agent->text)) return;
  const JsonValue* const folder = labels->find(kFolderLabel);
  if (folder == nullptr || !has_folder(folder->text)) jobs_.removals[id] = options_.socket;
}

void EngineWorker::remove_images(DockerEngine& engine) {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_image_removal_) return;
  next_image_removal_ = now + std::chrono::milliseconds(kImageRemovalMs);
  for (const std::string& work : jobs_.work_folders)
    docker::PulledImages(work, engine).make_room(options_.free_milli);
}

void EngineWorker::send_updates(DockerEngine& engine) {
  for (auto next = jobs_.updates.begin(); next != jobs_.updates.end();) {
    const auto update = next++;
    const std::string path = "/containers/" + update->first;
    const auto state = engine.request("GET", path + "/json");
    if (!state) return;
    // The container does not exist yet, because its image is still being pulled.
    if (!state->good()) continue;
    const std::int64_t limit = std::atoll(state->value("HostConfig.Memory").c_str());
    if (!engine.request("POST", path + "/update", docker_update(update->second, limit, options_)))
      return;
    jobs_.updates.erase(update);
  }
}

void EngineWorker::send_removals(WaitLimit wait_limit) {
  std::set<std::string> away;  // The sockets of the engines that did not answer in this round.
  std::erase_if(jobs_.removals, [&](const auto& removal) {
    const auto& [name, socket] = removal;
    if (away.contains(socket)) return false;
    const auto answer = DockerEngine(socket, wait_limit).remove(name);
    if (!answer) {
      away.insert(socket);
      return false;
    }
    // Retry a refused removal, because the cause can be temporary, such as a busy file system of
    // the container.
    if (!answer->good() && answer->status != 404 && ++refusals_[name] < kRefusalsMax) return false;
    refusals_.erase(name);
    return true;
  });
}

}  // namespace meseta
