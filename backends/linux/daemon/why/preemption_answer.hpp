// PreemptionAnswer is the part of a /why answer that explains priorities and preemption for a
// framework in one role.
//
// It names only the tasks, groups and quotas that the reader may see.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/daemon/pages/task_rank.hpp"
#include "backends/linux/daemon/why/wait_reason_text.hpp"
#include "engine/master/view.hpp"

namespace meseta {

class PreemptionAnswer {
 public:
  static constexpr std::size_t kShapesMax = 16;
  static constexpr std::size_t kShapesInTextMax = 3;

  // `shape` names the only shape of the demand to explain. If it is empty, all waiting shapes are
  // explained.
  PreemptionAnswer(const Master& leader, const View& view, const ClientDiagnosis& client,
                   const Text& shape, Time now);

  [[nodiscard]] bool makes_room() const;
  // Returns the sentences to append to the main answer. Each one begins with `. `.
  [[nodiscard]] std::string text() const;
  // Writes the member `shapes` into the open JSON object, if there are shapes to explain.
  void write(JsonWriter& json) const;

 private:
  struct Shape {
    ShapeOutlook outlook;
    std::string wait_reason;
    std::vector<const TaskRecord*> victims;
    Time grace_until;
    std::string text;
  };

  [[nodiscard]] Shape explain(const ShapeOutlook& outlook) const;
  void add_victims(Shape& shape) const;
  [[nodiscard]] std::string hold_text(const Shape& shape) const;
  [[nodiscard]] Explanation wait_reason_of(const ShapeOutlook& outlook) const;
  [[nodiscard]] std::string group_text(const Text& group) const;
  [[nodiscard]] std::string text_without_demand() const;
  [[nodiscard]] bool has_lending_quota() const;
  [[nodiscard]] bool lacks_room() const;

  const Master& master_;
  const View& view_;
  ClientDiagnosis client_;
  Time now_;
  std::vector<Shape> shapes_;
  // The number of waiting shapes, including those beyond kShapesMax that `shapes_` leaves out.
  std::size_t waiting_ = 0;
};

// Extends the explanation of a task's state with sentences about its preemption and about a cap on
// its priority, where these apply.
[[nodiscard]] Explanation with_rank(Explanation state, const TaskRank& rank, Time now);

}  // namespace meseta
