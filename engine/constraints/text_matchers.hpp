// TextMatchers is the interface of a regex engine for offer constraints.
//
// Meseta's engine does not depend on a particular regex syntax. An implementation must obey these
// rules:
//
//  1. matches() returns true only if the whole text matches, not just a part of it.
//  2. The result depends only on the regex and the text, not on earlier calls. Otherwise a replay
//     could differ from the original run.
//  3. compile() rejects regexes that cannot be matched in bounded memory and linear time, with a
//     message for the author of the regex. It throws no exceptions.
//  4. A TextMatcher must remain valid after the TextMatchers object that compiled it is destroyed.
//
// Meseta uses the implementation in `text/re2_matchers.hpp`.
#pragma once

#include <memory>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

class TextMatcher {
 public:
  virtual ~TextMatcher() = default;
  [[nodiscard]] virtual bool matches(std::string_view text) const = 0;
};

class TextMatchers {
 public:
  virtual ~TextMatchers() = default;
  [[nodiscard]] virtual Result<std::unique_ptr<TextMatcher>> compile(std::string_view regex) = 0;
};

}  // namespace meseta
