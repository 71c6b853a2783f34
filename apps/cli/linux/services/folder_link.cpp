// FolderLink is the SchedulerLink to a scheduler that runs outside the master and keeps its state
// in a state folder.
#include <algorithm>
#include <chrono>
#include <thread>

#include "backends/linux/io/os/owner.hpp"
#include "cli/flags/addressed_namespace.hpp"
#include "cli/linux/services/scheduler_link.hpp"
#include "engine/base/try.hpp"
#include "planning/run/stopwatch.hpp"
#include "services/data/data_plan.hpp"
#include "services/history/version_history.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

constexpr std::chrono::milliseconds kReportPause{50};
// How long to wait for the scheduler's answer. This is long enough for a standby to replace a
// scheduler that hangs.
constexpr Duration kAnswerTimeout = minutes(1);
constexpr Duration kTakeoverTimeout = seconds(5);

bool keeps_its_version(const services::Service& service, const services::Stack& stack) {
  if (service.removed || service.stage == services::Service::Stage::Stopped) return false;
  return std::any_of(stack.services.begin(), stack.services.end(), [&](const auto& spec) {
    return spec.name == service.name && spec.task == service.target.task &&
           spec.terms.schedule == service.terms.schedule;
  });
}

class FolderLink final : public SchedulerLink {
 public:
  FolderLink(Result<StateFolder> folder, SchedulerStart start)
      : folder_(std::move(folder)), start_(std::move(start)) {}

  std::string description() override {
    return "the cluster at " + stored().value_or(StoredServices()).framework.masters;
  }

  Result<MasterQuery> masters(const Flags& flags) override {
    TRY(folder_);
    const auto report = folder_->report();
    TRY(report);
    return MasterQuery::of(flags, report->framework.masters);
  }

  Result<ServicesView> fetch_view(Detail, const std::string& service) override {
    auto view = read();
    TRY(view);
    if (view->abandoned && !view->services.empty()) {
      view->problems = {
          "no scheduler is running, so this may be out of date; start one with `meseta up -d`"};
    }
    if (service.empty()) return view;
    std::erase_if(view->services, [&](const auto& one) { return one.name != service; });
    if (view->services.empty()) return refuse("unknown service '" + service + "'; see `meseta ps`");
    return view;
  }

  Result<ServicesView> watch() override {
    TRY(folder_);
    if (std::exchange(watches_, true)) std::this_thread::sleep_for(kReportPause);
    const bool runs = scheduler_runs();
    auto view = read();
    if (view) view->abandoned = !runs;
    return view;
  }

  [[nodiscard]] bool accepts_digests() const override {
    return !folder_ || !folder_->has_older_scheduler();
  }

  Result<CurrentImages> images(const RequestedChange& asked) override {
    const auto present = stored();
    TRY(present);
    CurrentImages all;
    for (const services::Service& service : present->state.services) {
      const services::Version& target = service.target;
      all[service.name] = {
          .name = target.task.image,
          .digest = target.image.digest,
          .only_if_missing = target.image.kind == services::ImageChoice::Kind::Kept,
          .keeps_version = keeps_its_version(service, asked.change.stack)};
    }
    return all;
  }

  Result<ChangePreview> preview(const RequestedChange& asked) override {
    const auto present = stored();
    TRY(present);
    services::State after = present->state;
    const auto lines = services::make_change(asked.change, asked.facts, after);
    TRY(lines);
    ChangePreview preview{.lines = *lines, .before = present->state, .after = std::move(after)};
    preview.user = own_user();
    preview.masters = present->framework.masters;
    auto plan = services::plan_data(asked.change.stack, present->state);
    TRY(plan);
    preview.left_behind = std::move(plan->unused_data_warnings);
    for (const services::ServiceSpec& spec : plan->stack.services) {
      const services::Service* const old = present->state.find(spec.name);
      if (old == nullptr || old->removed) continue;
      preview.keys[spec.name] = services::changed_keys(old->target.task, spec.task);
    }
    return preview;
  }

  Result<StoredChange> submit(const RequestedChange& asked) override {
    TRY(folder_);
    if (!start_ && !folder_->has_scheduler()) {
      return refuse("no scheduler is running in " + folder_->path() +
                    "; start one with `meseta up -d`");
    }
    forget_addressed_namespaces();
    ChangeRequest request{asked.change, asked.facts};
    // Resolve the volume sizes against the stored state before sending, because the request format
    // cannot express that the file gives no size.
    if (const auto present = stored()) {
      if (auto plan = services::plan_data(asked.change.stack, present->state))
        request.change.stack = std::move(plan->stack);
    }
    request.facts.author = own_user();
    request.facts.at = {utc_now()};
    const auto id = folder_->submit(request);
    TRY(id);
    if (start_ && !folder_->has_scheduler()) TRY(start_(*id));
    since_last_seen_ = planning::Stopwatch();
    return await_answer(*id);
  }

 private:
  [[nodiscard]] Result<StoredServices> stored() const {
    return folder_ ? folder_->load() : StoredServices();
  }

  [[nodiscard]] Result<ServicesView> read() const {
    TRY(folder_);
    auto report = folder_->report();
    TRY(report);
    const bool runs = folder_->has_scheduler();
    return ServicesView{.framework_id = report->framework.id,
                        .listings_current = report->listings_current,
                        .ending = report->services.empty() &&
                                  (!report->framework.id.empty() || (report->exiting && runs)),
                        .abandoned = !runs,
                        .problems = std::move(report->problems),
                        .services = std::move(report->services)};
  }

  Result<StoredChange> await_answer(const std::string& request) {
    for (const planning::Stopwatch watch;; std::this_thread::sleep_for(kReportPause)) {
      // Treat an unreadable report as empty. A machine crash can leave a damaged report until a
      // scheduler writes the next report.
      for (const ChangeAnswer& answer : folder_->report().value_or(ServicesReport()).answers) {
        if (answer.request != request) continue;
        if (answer.refused) return refuse(answer.text);
        return stored_change(answer.text, answer.effects);
      }
      if (scheduler_runs() && watch.elapsed() < kAnswerTimeout) continue;
      return refuse("no answer from a scheduler in " + folder_->path() +
                    (folder_->remove_request(request) ? "; nothing was changed"
                                                      : "; see `meseta ps` for what was changed"));
    }
  }

  // Returns true if a scheduler runs, or ran within the last kTakeoverTimeout. The delay allows for
  // a scheduler that is starting or restarting.
  bool scheduler_runs() {
    if (folder_->has_scheduler()) since_last_seen_ = planning::Stopwatch();
    return since_last_seen_.elapsed() < kTakeoverTimeout;
  }

  Result<StateFolder> folder_;
  SchedulerStart start_;
  planning::Stopwatch since_last_seen_;
  bool watches_ = false;
};

}  // namespace

std::unique_ptr<SchedulerLink> folder_link(Result<StateFolder> folder, SchedulerStart start) {
  return std::make_unique<FolderLink>(std::move(folder), std::move(start));
}

}  // namespace meseta::cli
