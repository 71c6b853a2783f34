// The field table records what Meseta does with each field of a task, an executor, an operation or
// a framework.
//
// A section holds the rows for one message type in one context. For example, a CommandInfo supports
// fewer fields in a check than in a task. The refusals and warnings (see UnmetFields) and
// docs/reference/fields.md are generated from the table. Tests enforce these rules:
//   1. Each field has a row, or is inside a message whose row says that it is not applied.
//   2. Each field that is applied or passed on has a test in tests/clients/field_effects.txt.
//
// The table does not depend on an agent's flags. The class Isolation handles the case that an
// isolator is disabled.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace meseta::api::fields {

// The kinds of containerizers. The table has one column for each kind.
enum class Column : std::uint8_t { Mesos, Docker, Process, Module };
inline constexpr std::size_t kColumns = 4;

enum class Subject : std::uint8_t {
  Task,
  Command,
  Variable,
  Secret,
  Container,
  Volume,
  Image,
  HealthCheck,
  Check,
  CheckCommand,
  CustomExecutor,
  CustomTask,
  DefaultExecutor,
  NestedContainer,
  Resource,
  Operation,
  Framework,
};

enum class Outcome : std::uint8_t {
  Parts,  // The field is a message, and the rows for its own fields give the outcome.
  Applied,
  // The field is passed to the executor, module or plugin, which decides what to do with it.
  Passed,
  Refused,
  Warned,
  NoEffect,
  // The containerizer decides, based on the field's value or on the containerizer's privileges. The
  // row's note has the details.
  Depends,
};

struct Cell {
  Outcome outcome = Outcome::Parts;
  std::string_view why;  // The reason that is shown in a refusal or a warning.
  // The path of another row. If the request also sets that row's field, the outcome is `otherwise`
  // instead of `outcome`.
  std::string_view unless;
  Outcome otherwise = Outcome::Parts;
};

struct Row {
  // The path of the field, such as `docker.network`. The form `docker.network=USER` stands for one
  // value of the field, and `parameters.{key,value}` for a message whose fields all have the same
  // outcome.
  std::string_view path;
  std::array<Cell, kColumns> cells;
  std::string_view note;  // A remark for docs/reference/fields.md.
  // If the field is a message, the section that has the rows for that message's fields.
  std::optional<Subject> parts;
};

struct Section {
  Subject subject;
  std::string_view title;
  std::string_view message;  // The name of the protobuf message, without the prefix `mesos.v1.`.
  std::span<const Row> rows;
};

// Returns all sections, in the order of the enum Subject.
[[nodiscard]] std::span<const Section> sections();
[[nodiscard]] inline const Section& section_of(Subject subject) {
  return sections()[static_cast<std::size_t>(subject)];
}

}  // namespace meseta::api::fields
