// SharedAnswers are long answers that are written once and sent to several readers.
//
//     parts    [0] [1] [2] [3] [4] [5] ...      the fastest reader has the next one written
//     readers       ^       ^           ^
//
//  1. A reader can join an answer until it is `age_max` old, counted from its beginning.
//  2. After that a part is kept until the slowest reader has it.
//  3. The parts of all answers have at most `bytes_max`, and their compressed forms no more. Beyond
//     that the oldest part is dropped, and readers that still need it are disconnected.
//
// It does not know who may read what: the caller says which answers fit a reader.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/net/http_message.hpp"
#include "engine/authorizer/subject.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

class SharedAnswers {
 public:
  struct Limits {
    Duration age_max = seconds(1);
    std::size_t bytes_max = 256U << 20U;
    std::size_t answers_max = 64;     // That readers can join.
    std::size_t readers_max = 1'000;  // Of all answers. Each has a copy of one part.
  };
  using Fits = std::function<bool(const Subject& reader)>;

  // Its responses must not be read after its end.
  SharedAnswers(const Clock& clock, Limits limits) : clock_(clock), limits_(limits) {}
  SharedAnswers(const SharedAnswers&) = delete;
  SharedAnswers& operator=(const SharedAnswers&) = delete;

  // None if no answer with this key fits the reader and is young enough.
  [[nodiscard]] std::optional<HttpResponse> join(const std::string& key, const Subject& reader);
  // Returns the response for the first reader. All of the body must come from `response.rest`.
  [[nodiscard]] HttpResponse share(std::string key, Fits fits, HttpResponse response);
  // Also drops unfinished answers that all their readers have left.
  void drop_old_parts();

  [[nodiscard]] std::uint64_t joined() const { return joined_; }
  [[nodiscard]] std::size_t bytes() const;

 private:
  struct Answer;
  struct Reader;

  [[nodiscard]] HttpResponse add_reader(const std::shared_ptr<Answer>& answer);
  HttpPart read(Reader& reader, std::string& text);

  const Clock& clock_;
  Limits limits_;
  std::vector<std::shared_ptr<Answer>> answers_;  // The oldest first.
  std::uint64_t joined_ = 0;
};

}  // namespace meseta
