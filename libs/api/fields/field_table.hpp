// The field table is what becomes of each field of a task, an executor, an operation or a
// framework.
//
// A section has the rows of one message in one place: a CommandInfo means less in a check than in a
// task. Refusals and warnings are made from the table (UnmetFields), and so is
// docs/reference/fields.md. Tests hold these rules:
//   1. Each field has a row, or lies in a message whose row says that it is not applied.
//   2. What is applied or passed on has a test in tests/clients/field_effects.txt.
//
// The table does not know an agent's flags. An isolator that is off is a matter of Isolation.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace meseta::api::fields {

// The kinds of containerizers.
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
  Parts,  // See the rows of its own fields.
  Applied,
  Passed,  // To the executor, the module or the plugin, which decides.
  Refused,
  Warned,
  NoEffect,
  Depends,  // The containerizer decides, by the contents or its rights. See the note.
};

struct Cell {
  Outcome outcome = Outcome::Parts;
  std::string_view why;  // Of a refusal or a warning.
  // If the request also has the field of this other row, the outcome is `otherwise`.
  std::string_view unless;
  Outcome otherwise = Outcome::Parts;
};

struct Row {
  // `docker.network`; `docker.network=USER` for one value of it; `parameters.{key,value}` for a
  // message whose fields all fare alike.
  std::string_view path;
  std::array<Cell, kColumns> cells;
  std::string_view note;         // For the manual.
  std::optional<Subject> parts;  // The section with the rows of its own fields.
};

struct Section {
  Subject subject;
  std::string_view title;
  std::string_view message;  // Its name, without `mesos.v1.`.
  std::span<const Row> rows;
};

// In the order of Subject.
[[nodiscard]] std::span<const Section> sections();
[[nodiscard]] inline const Section& section_of(Subject subject) {
  return sections()[static_cast<std::size_t>(subject)];
}

}  // namespace meseta::api::fields
