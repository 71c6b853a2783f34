// UnmetFields are the fields of a request that at least one containerizer refuses or warns about.
//
// They are found by scanning the serialized request, without parsing it. If a request has no such
// fields, nothing is allocated. Messages name the fields but never quote their values, which can be
// secret.
//
// A field that has its default value, or a message that has only such fields, does not count as a
// request for anything, because many clients send every field.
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
  // Scans `bytes`, which is a serialized protobuf message of the type that `subject` stands for.
  UnmetFields(Subject subject, std::string_view bytes);
  // Scans what a launcher runs: a command task together with the executor of its task group, or a
  // custom executor.
  explicit UnmetFields(const TaskInfo& task);

  // Fails if the containerizer `column` refuses any field. The error names the first such field, as
  // in `container.volumes: needs ...`.
  [[nodiscard]] Result<void> check(Column column) const;
  // Fails if there is a field that every containerizer refuses. The error names the first such
  // field.
  [[nodiscard]] Result<void> check() const;
  // Returns the warnings of the containerizer `column`, such as `limits is ignored: needs ...`.
  [[nodiscard]] std::vector<std::string> warnings(Column column) const;

 private:
  void search(const std::vector<WatchedField>& watched, std::string_view bytes);
  [[nodiscard]] Outcome outcome_of(const Cell& cell) const;

  // The watched fields that the request sets, without duplicates.
  std::vector<const WatchedField*> found_;
};

}  // namespace meseta::api::fields
