#include "services/history/journal_notes.hpp"

#include <algorithm>
#include <set>

namespace meseta::services {
namespace {

// Shortens the text to Journal::kTextSizeMax bytes and appends "...", without splitting a UTF-8
// character.
std::string bounded_text(std::string text) {
  if (text.size() <= Journal::kTextSizeMax) return text;
  std::size_t end = Journal::kTextSizeMax;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  text.resize(end);
  return text + "...";
}

// Returns the text that the journal stores for a cause. The agent's text for a kill at the memory
// limit is replaced, because it includes the peak usage, which would make each kill look different.
// The wording is part of the stored format, because report/released_texts.cpp parses it.
std::string recorded_text(const EndCause& cause) {
  if (cause.kind != EndCause::Kind::OutOfMemory) return bounded_text(cause.text);
  if (cause.megabytes == 0) return "killed for memory";
  return bounded_text("killed for memory at " + std::to_string(cause.megabytes) + " MB" +
                      (cause.companion.empty() ? "" : ", in " + cause.companion));
}

const JobRun* latest_run_of(const Service& job) {
  return job.job.runs.empty() || job.job.runs.back().missed() ? nullptr : &job.job.runs.back();
}

// Frees a position for one more restart count. It first removes the counts whose instances were
// replaced as planned, and then the oldest count if the list is still full.
void trim_restart_counts(Service& service) {
  std::vector<RestartCount>& counts = service.journal.counts;
  if (counts.size() < std::min<std::size_t>(Journal::kCountsMax, service.terms.instances + 1))
    return;
  std::set<std::uint64_t> absent;
  for (const RestartCount& one : counts) {
    if (one.latest != 0) absent.insert(one.latest);
  }
  // Search from the end, because counts belong to replacement instances, which are among the latest
  // launches.
  for (auto one = service.instances.rbegin(); one != service.instances.rend() && !absent.empty();
       ++one) {
    if (!one->is_gap) absent.erase(launch_number_of(one->task));
  }
  std::erase_if(counts, [&](const RestartCount& one) { return absent.contains(one.latest); });
  if (counts.size() >= Journal::kCountsMax) counts.erase(counts.begin());
}

// Counts a restart for the ended instance. Returns the launch number of the first instance in its
// chain of restarts.
std::uint64_t count_restart(Service& service, const Instance& ended) {
  std::vector<RestartCount>& counts = service.journal.counts;
  const std::uint64_t launch = launch_number_of(ended.task);
  auto count = std::ranges::find(counts, launch, &RestartCount::latest);
  if (count == counts.end()) {
    trim_restart_counts(service);
    count = counts.insert(counts.end(), {.first = launch, .index = ended.index});
  }
  count->latest = 0;
  ++count->restarts;
  return count->first;
}

void note_run_outcome(Service& job) {
  const JobRun* const run = latest_run_of(job);
  if (run == nullptr || run->ended == kTimeMax) return;
  const std::string name = "run " + std::to_string(run->number);
  if (std::exchange(job.journal.outcome, name) == name) return;
  job.journal.counts.clear();
  if (run->failure.empty()) {
    job.journal.succeeded = run->ended;
    return;
  }
  note_event(job, {.kind = "run", .text = name + " failed: " + run->failure, .at = run->ended});
}

}  // namespace

void note_event(Service& service, ServiceEvent event) {
  // The number of latest events to compare with. It is more than one because two or three kinds of
  // failure can alternate.
  constexpr std::ptrdiff_t kCompared = 4;
  std::vector<ServiceEvent>& events = service.journal.events;
  event.text = bounded_text(std::move(event.text));
  event.first = event.at;
  const auto from = events.end() - std::min(std::ssize(events), kCompared);
  const auto same = std::find_if(from, events.end(), [&](const ServiceEvent& one) {
    return one.kind == event.kind && one.text == event.text && one.kind != "change";
  });
  if (same != events.end()) {
    event.first = same->first;
    event.times = same->times + 1;
    events.erase(same);
  }
  if (events.size() >= Journal::kEventsMax) {
    // Drop the oldest event of the most frequent kind, so that many failed checks do not push out
    // the record of a deployment.
    const auto share = [&](const ServiceEvent& one) {
      return std::ranges::count(events, one.kind, &ServiceEvent::kind);
    };
    events.erase(std::ranges::max_element(events, {}, share));
  }
  events.push_back(std::move(event));
}

void note_launch(Service& service, const Instance& instance) {
  Journal& journal = service.journal;
  const std::uint64_t launch = launch_number_of(instance.task);
  const auto waits = [&](const RestartCount& one) {
    return one.latest == 0 && one.index == instance.index;
  };
  if (const auto count = std::ranges::find_if(journal.counts, waits); count != journal.counts.end())
    count->latest = launch;
  const JobRun* const run = service.terms.job ? latest_run_of(service) : nullptr;
  if (run == nullptr) return;
  std::vector<LaunchSpan>& spans = journal.spans;
  if (!spans.empty() && spans.back().run == run->number &&
      spans.back().launch + spans.back().count == launch &&
      spans.back().index + spans.back().count == instance.index) {
    ++spans.back().count;
    return;
  }
  if (spans.size() >= Journal::kSpansMax) spans.erase(spans.begin());
  spans.push_back({.run = run->number, .index = instance.index, .launch = launch, .count = 1});
}

void note_end(Service& service, const Instance& ended, const EndCause& cause, bool failed,
              Time wall) {
  Journal& journal = service.journal;
  const JobRun* const run = service.terms.job ? latest_run_of(service) : nullptr;
  if (failed) ++journal.restarts;
  if (cause.kind == EndCause::Kind::OutOfMemory) ++journal.memory_kills;
  if (journal.ends.size() >= Journal::kEndsMax) {
    const auto finished = std::ranges::find(journal.ends, false, &InstanceEnd::failed);
    journal.ends.erase(finished != journal.ends.end() ? finished : journal.ends.begin());
  }
  journal.ends.push_back(
      {.task = ended.task.str(),
       .first = failed ? count_restart(service, ended) : launch_number_of(ended.task),
       .at = wall,
       .hostname = ended.hostname,
       .cause = failed ? recorded_text(cause) : "finished",
       .failed = failed,
       .run = run == nullptr ? 0 : run->number,
       .index = ended.index});
}

void note_outcome_event(Service& service, Time wall) {
  if (service.terms.job) return note_run_outcome(service);
  const bool has_stopped = service.stage == Service::Stage::Stopped;
  if (service.removed ||
      (service.undone == 0 && !has_stopped && service.stage != Service::Stage::Done))
    return;
  const std::uint32_t version = service.undone != 0 ? service.undone : service.target.number;
  std::string text = "version " + std::to_string(version);
  text += service.undone != 0 ? " was rolled back" : has_stopped ? " failed" : " is ready";
  const std::string before = std::exchange(service.journal.outcome, text);
  // A journal without an outcome and without events comes from an earlier release. The service has
  // then been in this state for an unknown time, so no event is recorded.
  if (before == text || (before.empty() && service.journal.events.empty())) return;
  if (service.undone != 0 || has_stopped) text += ": " + service.failure;
  note_event(service, {.kind = "update", .text = std::move(text), .at = wall});
}

Journal shown_journal(const Service& service) {
  Journal shown = service.journal;
  for (const JobRun& run : service.job.runs) {
    if (run.missed()) {
      shown.events.push_back(
          {"missed", "no run: " + run.failure, "", run.began, run.ended, run.instances});
    } else if (run.ended != kTimeMax && run.failure.empty()) {
      shown.succeeded = std::max(shown.succeeded, run.ended);
    }
  }
  std::ranges::stable_sort(shown.events, {}, &ServiceEvent::at);
  return shown;
}

}  // namespace meseta::services
