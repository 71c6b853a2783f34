// UnmetFields are the fields of a request that some containerizer refuses or warns of.
//
// They are found in the bytes of the request, which is not parsed. For a request without any,
// nothing is allocated. Texts name fields but never quote their contents, which can be secret.
//
// A field with its default value, or a message of only such fields, asks for nothing: many clients
// send every field.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/fields/field_table.hpp"
#include "engine/base/result.hpp"
#include "engine/event/info.hpp"

namespace meseta::api::fields {

struct WatchedField;

class UnmetFields {
 public:
  UnmetFields() = default;
  // `bytes`: the message of the subject, in protobuf.
  UnmetFields(Subject subject, std::string_view bytes);
  // Of what a launcher runs: a command with the executor of its group, or a custom executor.
  explicit UnmetFields(const TaskInfo& task);

  // Refuses the first field that the containerizer refuses, as in `container.volumes: needs ...`.
  [[nodiscard]] Result<void> check(Column column) const;
  // Refuses the first field that all of them refuse.
  [[nodiscard]] Result<void> check() const;
  // Each as in `limits is ignored: needs ...`.
  [[nodiscard]] std::vector<std::string> warnings(Column column) const;

 private:
  void search(const std::vector<WatchedField>& watched, std::string_view bytes);
  [[nodiscard]] Outcome outcome_of(const Cell& cell) const;

  std::vector<const WatchedField*> found_;  // Each at most once.
};

}  // namespace meseta::api::fields
