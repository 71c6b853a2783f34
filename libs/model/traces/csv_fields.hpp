// CsvFields reads the fields of a CSV row and remembers the first error. An invalid field is
// returned as 0 or as an empty string, so the caller needs to check error() only once, at the end
// of the row.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "model/traces/table.hpp"

namespace meseta {

class CsvFields {
 public:
  explicit CsvFields(const Csv& csv) : csv_(csv) {}

  std::int64_t integer(std::size_t column, std::int64_t min, std::int64_t max) {
    return value_or_record_error(csv_.integer(column, min, max));
  }
  TraceNumber decimal(std::size_t column, std::int64_t min, std::int64_t max) {
    return value_or_record_error(csv_.decimal(column, min, max));
  }
  std::string name(std::size_t column) { return value_or_record_error(csv_.name(column)); }
  void refuse(std::size_t column, const std::string& message) {
    if (!error_) error_ = csv_.refuse_field(column, message).error();
  }
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }

 private:
  template <class T>
  T value_or_record_error(Result<T> result) {
    if (result) return *std::move(result);
    if (!error_) error_ = std::move(result.error());
    return T{};
  }

  const Csv& csv_;
  std::optional<Refusal> error_;
};

}  // namespace meseta
