// NamespaceLink is the SchedulerLink to the scheduler of a namespace, which runs in the leading
// master.
#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <thread>

#include "backends/linux/io/coordination/master_finder.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/services/scheduler_link.hpp"
#include "engine/base/try.hpp"
#include "engine/event/decoder.hpp"
#include "text/base64.hpp"

namespace meseta::cli {

namespace {

// The route for each kind of change, indexed by Change::Kind.
constexpr std::array kChangeRoutes{"up",        "scale",       "restart",     "rollback", "down",
                                   "promote",   "delete-data", "forget-data", "resume",   "resume",
                                   "move-data", "import-data", "export-data"};
constexpr std::chrono::milliseconds kWatchPause{25};
// The pause between two polls grows with the number of services, because each response lists all
// services.
constexpr std::chrono::microseconds kWatchPausePerService{200};

void write_change_file(const RequestedChange& asked, JsonWriter& json) {
  std::error_code ignored;
  json.key("file").text(asked.file.text);
  json.key("path").text(
      std::filesystem::absolute(asked.file.name, ignored).lexically_normal().string());
  write_texts(asked.file.overrides, json.key("set"));
  json.key("files").open_object();
  for (const auto& [path, text] : asked.sources) {
    json.key(path).open_object();
    json.key("base64").text(to_base64(text));
    json.close();
  }
  json.close();
}

void write_change_subjects(const services::Change& change, JsonWriter& json) {
  if (change.subjects.empty()) return json.key("all").boolean(true);
  json.key("services").open_array();
  for (const services::Change::Subject& subject : change.subjects) {
    json.open_object();
    json.key("name").text(subject.name);
    if (change.kind == services::Change::Kind::Scale)
      json.key("instances").number(subject.instances);
    if (subject.version != 0) json.key("version").number(subject.version);
    if (subject.index) json.key("index").number(*subject.index);
    if (!subject.to.empty()) json.key("to").text(subject.to);
    if (!subject.key.empty()) json.key("key").text(subject.key);
    if (subject.live) json.key("live").boolean(true);
    if (subject.old) json.key("old").boolean(true);
    const services::ArchiveRequest& archive = subject.archive;
    if (archive.megabytes != 0) json.key("megabytes").number(archive.megabytes);
    if (!archive.part.folder.empty()) json.key("folder").text(archive.part.folder);
    if (!archive.part.from.empty()) json.key("from").text(archive.part.from);
    if (!archive.old_copy.empty()) json.key("copy").text(archive.old_copy);
    json.close();
  }
  json.close();
}

void write_change_images(const services::ChangeFacts& facts, JsonWriter& json) {
  json.key("images").open_array();
  for (const services::ChangeFacts::Image& image : facts.images) {
    json.open_object();
    json.key("service").text(image.service);
    json.key("name").text(image.name);
    json.key("pull").text(image.choice.kind == services::ImageChoice::Kind::Kept ? "missing"
                                                                                 : "always");
    if (!image.choice.digest.empty()) json.key("digest").text(image.choice.digest);
    json.close();
  }
  json.close();
}

void write_change_logins(const RequestedChange& asked, JsonWriter& json) {
  if (asked.forgets_logins) json.key("forget_logins").boolean(true);
  if (asked.logins.empty()) return;
  json.key("logins").open_array();
  for (const RequestedLogin& one : asked.logins) {
    json.open_object();
    json.key("registry").text(one.registry);
    json.key("auth").text(one.login.basic);
    json.key("identitytoken").text(one.login.token);
    write_texts(one.services, json.key("services"));
    json.close();
  }
  json.close();
}

std::string change_body(const RequestedChange& asked, bool dry_run) {
  std::string body;
  JsonWriter json(body);
  json.open_object(JsonWriter::Shape::Flat);
  json.key("user").text(own_user());
  if (dry_run) {
    json.key("dry_run").boolean(true);
  } else {
    json.key("request_id").text(new_secret());
  }
  if (asked.change.kind == services::Change::Kind::Up) {
    write_change_file(asked, json);
    write_change_logins(asked, json);
  } else if (asked.change.resumes()) {
    json.key("with").text(asked.change.kind == services::Change::Kind::ResumeRunning ? "running"
                                                                                     : "stored");
  } else {
    write_change_subjects(asked.change, json);
  }
  if (!asked.facts.images.empty()) write_change_images(asked.facts, json);
  json.close();
  return body;
}

std::string answered_lines(Json answer) {
  std::string lines;
  for (const std::string& line : texts_in(answer, "lines")) lines += report_line(line);
  return lines;
}

StoredChange answered_change(Json answer) {
  const auto effects = json_at(answer, "effects");
  return stored_change(answered_lines(answer),
                       effects ? effects_from(*effects) : std::vector<services::ChangeEffect>());
}

// Decodes the state under `key` in the response to a dry run. Returns nullopt if the state cannot
// be decoded, as when the master is newer than this program.
std::optional<services::State> previewed_state(Json answer, std::string_view key) {
  const auto bytes = from_base64(text_in(answer, key));
  if (!bytes) return std::nullopt;
  services::State state;
  Decoder decoder(static_cast<std::uint32_t>(integer_in(answer, "encoding").value_or(0)));
  decoder.feed(*bytes);
  decoder.decode(state);
  return decoder.done() ? std::optional(std::move(state)) : std::nullopt;
}

class NamespaceLink final : public SchedulerLink {
 public:
  explicit NamespaceLink(NamespaceClient client) : client_(std::move(client)) {}

  std::string description() override {
    return "the namespace " + client_.space() + " at " + client_.master().finder()->display_text();
  }
  MasterQuery* own_masters() override { return &client_.master(); }

  Result<MasterQuery> masters(const Flags&) override { return client_.master().copy(); }

  Result<ServicesView> fetch_view(Detail detail, const std::string& service) override {
    const auto page = client_.get(service, detail == Detail::Brief ? "instances=false" : "");
    if (!client_.unknown() || !service.empty()) return page.transform(view_from);
    return ServicesView{.space = client_.space(), .problems = {page.error().message}};
  }

  Result<ServicesView> watch() override {
    std::string query = "instances=false";
    if (revision_) std::this_thread::sleep_for(pause_);
    // Ask the master to wait up to a second for a change, but only if the request timeout is long
    // enough that the wait is not mistaken for an unresponsive master.
    if (revision_ && client_.master().finder()->options().timeout > seconds(2)) {
      query += "&wait=1&revision=" + percent_encoded(*revision_);
    }
    const auto page = client_.get("", query);
    if (page) {
      revision_ = text_in(*page, "revision");
      const auto count = std::ssize(list_in(*page, "services"));
      pause_ = std::min(pause_ * 2, kWatchPausePerService * count) + kWatchPause;
    }
    if (client_.unknown()) return ServicesView{.space = client_.space()};
    if (!client_.unanswered()) return page.transform(view_from);
    return ServicesView{.unanswered = true, .problems = {page.error().message}};
  }

  Result<CurrentImages> images(const RequestedChange& asked) override {
    CurrentImages all;
    const auto page = client_.get("", "instances=false");
    if (client_.unknown()) return all;
    TRY(page);
    for (const Json image : list_in(*page, "images")) {
      all[text_in(image, "service")] = {.name = text_in(image, "name"),
                                        .digest = text_in(image, "digest"),
                                        .only_if_missing = text_in(image, "pull") == "missing"};
    }
    if (all.empty() || asked.change.kind != services::Change::Kind::Up) return all;
    const ServicesView view = view_from(*page);
    const auto answer = client_.post("up", change_body(asked, true));
    TRY(answer);
    for (const Json change : list_in(*answer, "changes")) {
      const services::ServiceStatus* const service = view.find(text_in(change, "service"));
      if (service == nullptr || service->failed || !all.contains(service->name)) continue;
      all[service->name].keeps_version = !is_set(change, "new") && !is_set(change, "new_version") &&
                                         list_in(change, "keys").empty();
    }
    return all;
  }

  Result<ChangePreview> preview(const RequestedChange& asked) override {
    const auto answer = client_.post("up", change_body(asked, true));
    TRY(answer);
    ChangePreview preview{.lines = answered_lines(*answer),
                          .before = previewed_state(*answer, "before"),
                          .after = previewed_state(*answer, "after"),
                          .masters = client_.master().finder()->display_text(),
                          .left_behind = texts_in(*answer, "left_behind"),
                          .user = text_in(*answer, "user"),
                          .accepts_logins = is_set(*answer, "takes_logins")};
    for (const Json change : list_in(*answer, "changes")) {
      if (!is_set(change, "new"))
        preview.keys[text_in(change, "service")] = texts_in(change, "keys");
    }
    return preview;
  }

  Result<StoredChange> submit(const RequestedChange& asked) override {
    // First check that a master answers. This distinguishes an unreachable master, where nothing
    // has changed, from a master that fails while it processes the change.
    if (const auto page = client_.get("", "instances=false"); client_.unanswered()) TRY(page);
    const auto answer = client_.post(kChangeRoutes.at(static_cast<std::size_t>(asked.change.kind)),
                                     change_body(asked, false));
    if (!client_.unanswered()) return answer.transform(answered_change);
    return refuse(answer.error().message + "; the change may have been made, see `meseta ps`");
  }

 private:
  NamespaceClient client_;
  std::optional<std::string> revision_;
  std::chrono::microseconds pause_{};
};

}  // namespace

std::unique_ptr<SchedulerLink> namespace_link(NamespaceClient client) {
  return std::make_unique<NamespaceLink>(std::move(client));
}

}  // namespace meseta::cli
