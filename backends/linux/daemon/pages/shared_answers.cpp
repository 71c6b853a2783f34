#include "backends/linux/daemon/pages/shared_answers.hpp"

#include <algorithm>
#include <deque>
#include <utility>

#include "backends/linux/io/os/gzip.hpp"

namespace meseta {

struct SharedAnswers::Reader {
  std::shared_ptr<Answer> answer;
  std::size_t next = 0;  // The number of the next part to send to this reader.
  std::shared_ptr<GzipPart> latest;
};

struct SharedAnswers::Answer {
  struct Part {
    std::string text;
    std::shared_ptr<GzipPart> gzip;
  };

  std::string key;
  CanJoin can_join;
  HttpResponse source;
  Time begun;
  bool open = true;  // True while new readers can join this answer.
  HttpPart state = HttpPart::More;
  std::shared_ptr<Gzip> gzip = std::make_shared<Gzip>();
  std::deque<Part> parts;
  // The number of the first part in `parts`. Earlier parts have been dropped.
  std::size_t first = 0;
  std::size_t bytes = 0;
  std::vector<std::weak_ptr<Reader>> readers;

  [[nodiscard]] std::size_t end() const { return first + parts.size(); }

  void write_next() {
    std::string text;
    state = source.next_part(text);
    if (state != HttpPart::More) source.next_part = nullptr;
    if (text.empty() && state != HttpPart::Last) return;
    bytes += text.size();
    parts.push_back({std::move(text), std::make_shared<GzipPart>(gzip)});
  }

  void drop_first() {
    open = false;
    bytes -= parts.front().text.size();
    parts.pop_front();
    ++first;
  }

  void drop_sent() {
    std::size_t needed = end();
    for (const auto& weak : readers) {
      const auto reader = weak.lock();
      if (reader && reader->next >= first) needed = std::min(needed, reader->next);
    }
    while (first < needed) drop_first();
  }
};

std::optional<HttpResponse> SharedAnswers::join(const std::string& key, const Subject& reader) {
  drop_old_parts();
  // Choose the newest matching answer, so that a reader never gets older data than it got before.
  const auto found = std::find_if(answers_.rbegin(), answers_.rend(), [&](const auto& answer) {
    return answer->open && answer->key == key && answer->can_join(reader);
  });
  if (found == answers_.rend()) return std::nullopt;
  ++joined_;
  return add_reader(*found);
}

HttpResponse SharedAnswers::share(std::string key, CanJoin fits, HttpResponse response) {
  drop_old_parts();
  const auto open = std::count_if(answers_.begin(), answers_.end(),
                                  [](const auto& answer) { return answer->open; });
  if (static_cast<std::size_t>(open) >= limits_.answers_max) return response;
  return add_reader(
      answers_.emplace_back(std::make_shared<Answer>(Answer{.key = std::move(key),
                                                            .can_join = std::move(fits),
                                                            .source = std::move(response),
                                                            .begun = clock_.now()})));
}

std::size_t SharedAnswers::bytes() const {
  std::size_t sum = 0;
  for (const auto& answer : answers_) sum += answer->bytes;
  return sum;
}

HttpResponse SharedAnswers::add_reader(const std::shared_ptr<Answer>& answer) {
  std::size_t readers = 0;
  for (const auto& one : answers_) readers += one->readers.size();
  if (readers >= limits_.readers_max) {
    return refused(503, "Too many clients are reading pages: at most " +
                            std::to_string(limits_.readers_max) + " at the same time");
  }
  const auto reader = std::make_shared<Reader>(Reader{.answer = answer});
  answer->readers.push_back(reader);
  return {.headers = answer->source.headers,
          .next_part = [this, reader](std::string& text) { return read(*reader, text); },
          .shared_part = [reader] { return reader->latest; }};
}

HttpPart SharedAnswers::read(Reader& reader, std::string& text) {
  Answer& answer = *reader.answer;
  const bool fastest = reader.next == answer.end();
  if (fastest && answer.state == HttpPart::More) answer.write_next();
  if (reader.next < answer.first || answer.state == HttpPart::Broken) return HttpPart::Broken;
  if (reader.next == answer.end()) return answer.state;
  const Answer::Part& part = answer.parts[reader.next++ - answer.first];
  text += part.text;
  reader.latest = part.gzip;
  if (fastest) drop_old_parts();
  return reader.next == answer.end() ? answer.state : HttpPart::More;
}

void SharedAnswers::drop_old_parts() {
  const Time now = clock_.now();
  for (const auto& answer : answers_) {
    std::erase_if(answer->readers, [](const auto& reader) { return reader.expired(); });
    const bool abandoned = answer->state == HttpPart::More && answer->readers.empty();
    if (now - answer->begun >= limits_.age_max || answer->state == HttpPart::Broken || abandoned) {
      answer->open = false;
    }
    if (!answer->open) answer->drop_sent();
  }
  std::erase_if(answers_,
                [](const auto& answer) { return !answer->open && answer->readers.empty(); });
  std::size_t newer = bytes();
  for (const auto& answer : answers_) {
    newer -= answer->bytes;
    while (!answer->parts.empty() && newer + answer->bytes > limits_.bytes_max)
      answer->drop_first();
  }
}

}  // namespace meseta
