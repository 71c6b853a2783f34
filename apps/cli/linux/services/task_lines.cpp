#include "cli/linux/services/task_lines.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <set>
#include <thread>

#include "cli/linux/services/log_time.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

// The maximum length of a line in bytes. A longer line is printed in several parts.
constexpr std::size_t kLogLineMax = 4U << 20U;
// How often to retry an empty response. An agent returns no data while it is removing the beginning
// of the file.
constexpr int kEmptyAnswersMax = 100;
constexpr std::chrono::milliseconds kEmptyAnswerPause{20};

}  // namespace

bool LogOptions::is_past_until() const { return until && utc_now() > *until; }

Result<void> TaskLines::find_start() {
  const auto offset_at = [&](std::int64_t time) {
    return output_.read(stream_.file, "offset=0&length=0&since=" + std::to_string(time));
  };
  // Apply --tail only on the first attempt. If the task had not started then, everything that it
  // writes later is new and must be printed.
  if (const auto tail = std::exchange(options_.tail, std::nullopt)) {
    const auto end =
        options_.until ? offset_at(*options_.until + 1) : output_.read(stream_.file, "offset=-1");
    TRY(end);
    const auto from = output_.start_of_tail(stream_.file, *tail, end->offset);
    TRY(from);
    offset_ = static_cast<std::int64_t>(*from);
  }
  if (options_.since) {
    const auto first = offset_at(*options_.since);
    TRY(first);
    // Start one byte early, because that byte shows whether a line begins at the offset. The byte
    // is not printed, because its time is before --since.
    offset_ = std::max(offset_, static_cast<std::int64_t>(first->offset) - 1);
  }
  has_start_ = true;
  return {};
}

Result<void> TaskLines::fetch(std::size_t length) {
  const auto kept = static_cast<std::int64_t>(buffer_.size() - at_);
  const auto ask = [&] {
    return output_.read(stream_.file, "offset=" + std::to_string(offset_ + kept) +
                                          "&length=" + std::to_string(length) + "&since=0");
  };
  auto part = ask();
  for (int i = 0; i < kEmptyAnswersMax && part && length > 0 && part->data.empty() &&
                  part->size.value_or(0) > part->offset;
       ++i) {
    std::this_thread::sleep_for(kEmptyAnswerPause);
    part = ask();
  }
  TRY(part);
  size_ = part->size;
  if (length == 0) return {};
  if (!part->size && !part->data.empty()) lacks_times_ = true;
  if (lacks_times_ && options_.has_window()) has_ended_ = true;
  const std::int64_t time = time_of_next();
  // The response can have a different offset than requested: a later one if the agent has removed
  // the beginning of the file, or an earlier one if the task has truncated the file.
  const std::int64_t offset = static_cast<std::int64_t>(part->offset) - kept;
  const bool is_emptied = offset < offset_;
  if (is_emptied) round_end_ = due_end_ = 0;
  offset_ = is_emptied ? -kept : offset;
  marks_ = std::move(part->times);
  if (kept > 0) marks_.insert(marks_.begin(), {offset_, time});
  mark_ = 0;
  buffer_.erase(0, std::exchange(at_, 0)).append(part->data);
  return {};
}

Result<void> TaskLines::begin_reading() {
  if (!has_start_) TRY(find_start());
  const std::size_t kept = buffer_.size() - at_;
  const bool has_line = kept >= kLogLineMax || buffer_.find('\n', at_) != std::string::npos;
  TRY(fetch(has_line ? 0 : round_.part_bytes));
  if (!size_ && (has_line || buffer_.size() - at_ > kept)) {
    const auto end = output_.read(stream_.file, "offset=-1");
    TRY(end);
    size_ = end->offset;
  }
  round_end_ = size_.value_or(round_end_);
  return {};
}

void TaskLines::begin(const Round& round) {
  round_ = round;
  const std::int64_t before = due_end_ = round_end_;
  outcome_ = has_ended_ ? Result<void>() : begin_reading();
  has_grown_ = round_end_ != before;
  if (round.is_last) due_end_ = round_end_;
}

std::int64_t TaskLines::time_of_next() {
  while (mark_ + 1 < marks_.size() && marks_[mark_ + 1].offset <= offset_) ++mark_;
  return continued_.value_or(marks_.empty() ? 0 : marks_[mark_].time);
}

std::optional<TaskLines::Line> TaskLines::next() {
  for (bool has_more = true; !has_ended_ && offset_ < round_end_;) {
    const std::size_t kept = buffer_.size() - at_;
    const std::size_t end = buffer_.find('\n', at_);
    if (end == std::string::npos && kept < kLogLineMax) {
      if (has_more && outcome_ && offset_ + static_cast<std::int64_t>(kept) < round_end_) {
        outcome_ = fetch(round_.part_bytes);
        has_more = buffer_.size() - at_ > kept;
        continue;
      }
      if (kept == 0 || !round_.takes_unfinished) break;
    }
    const Line line{time_of_next(), end == std::string::npos ? kept : end + 1 - at_,
                    offset_ < due_end_};
    has_ended_ = options_.until && line.time > *options_.until;
    if (!has_ended_ && line.time >= options_.since.value_or(0)) return line;
    consume(line, true);
  }
  return std::nullopt;
}

void TaskLines::consume(const Line& line, bool is_continued) {
  at_ += line.size;
  offset_ += static_cast<std::int64_t>(line.size);
  continued_ = is_continued && buffer_[at_ - 1] != '\n' ? std::optional(line.time) : std::nullopt;
}

// Prints `line` and consumes it. stdout is flushed before a write to stderr, because both can go to
// the same terminal, where the lines must keep their order.
void TaskLines::print(const Line& line) {
  std::string text = prefix_;
  if (options_.timestamps && line.time != 0 && !continued_) {
    if (stamp_.first != line.time) stamp_ = {line.time, log_time_text(line.time) + " "};
    text += stamp_.second;
  }
  text.append(buffer_, at_, line.size);
  consume(line, prefix_.empty());
  if (!prefix_.empty() && text.back() != '\n') text += '\n';
  if (stream_.to != stdout) std::fflush(stdout);
  std::fwrite(text.data(), 1, text.size(), stream_.to);
}

bool TaskLines::print_merged(const std::vector<TaskLines*>& all) {
  std::vector<std::optional<Line>> lines(all.size());
  std::set<std::pair<std::int64_t, std::size_t>> order;
  std::size_t due = 0;
  const auto enter = [&](std::size_t i) {
    if (!lines[i]) return;
    order.emplace(lines[i]->time, i);
    if (lines[i]->is_due) ++due;
  };
  for (std::size_t i = 0; i < all.size(); ++i) {
    lines[i] = all[i]->next();
    enter(i);
  }
  while (due > 0 && std::ferror(stdout) == 0) {
    const auto [time, i] = order.extract(order.begin()).value();
    std::optional<Line>& line = lines[i];
    if (line->is_due) --due;
    do {
      all[i]->print(*line);
      line = all[i]->next();
    } while (line && line->time == time);
    enter(i);
  }
  return !order.empty();
}

std::string no_times_text(const std::string& task, const LogOptions& options) {
  const std::string flag = options.since ? "--since" : options.until ? "--until" : "--timestamps";
  return without_controls(
      flag + ": the output of '" + task + "' has no timestamps" +
      (options.has_window() ? ", and is left out" : "") +
      "; the task was started by an earlier release, or its agent runs an earlier release");
}

}  // namespace meseta::cli
