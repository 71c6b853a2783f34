// SharedAnswers lets several readers share one long HTTP answer, so that it is written only once.
//
//     parts    [0] [1] [2] [3] [4] [5] ...      a part is written when the fastest reader needs it
//     readers       ^       ^           ^
//
//  1. A reader can join an answer until `age_max` has passed since the answer was begun.
//  2. After that time, a part is kept only until the slowest reader has received it.
//  3. The parts of all answers take at most `bytes_max`, and so do their compressed forms. Beyond
//     that limit the oldest part is dropped, and readers that still need it are disconnected.
//
// This class does no authorization. The caller supplies a function (CanJoin) that says which
// readers may join an answer.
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
    // The maximum number of answers that are open for readers to join.
    std::size_t answers_max = 64;
    // The maximum number of readers of all answers together. Each reader holds a copy of one part.
    std::size_t readers_max = 1'000;
  };
  using CanJoin = std::function<bool(const Subject& reader)>;

  // The responses that this object returns must not be read after the object has been destroyed.
  SharedAnswers(const Clock& clock, Limits limits) : clock_(clock), limits_(limits) {}
  SharedAnswers(const SharedAnswers&) = delete;
  SharedAnswers& operator=(const SharedAnswers&) = delete;

  // Returns a response that reads an existing answer with this key. Returns nullopt if no such
  // answer is recent enough and accepts `reader`.
  [[nodiscard]] std::optional<HttpResponse> join(const std::string& key, const Subject& reader);
  // Makes `response` available to other readers under `key`, and returns the response for its first
  // reader. The whole body must come from `response.rest`.
  [[nodiscard]] HttpResponse share(std::string key, CanJoin fits, HttpResponse response);
  // Frees the parts that no reader needs or that exceed the memory limit, and the unfinished
  // answers that all their readers have left.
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
  // The answers that are open or still being read, the oldest first.
  std::vector<std::shared_ptr<Answer>> answers_;
  std::uint64_t joined_ = 0;
};

}  // namespace meseta
