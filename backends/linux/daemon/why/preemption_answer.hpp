// PreemptionAnswer is what /why says of priorities and preemption for a framework in one role.
//
// It names only the tasks, groups and quotas that the reader may see.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/daemon/pages/task_rank.hpp"
#include "backends/linux/daemon/why/obstacle_words.hpp"
#include "engine/master/view.hpp"

namespace meseta {

class PreemptionAnswer {
 public:
  static constexpr std::size_t kShapesMax = 16;
  static constexpr std::size_t kShapesInTextMax = 3;

  // `shape`: the only one to explain. Empty: all that wait.
  PreemptionAnswer(const Master& leader, const View& view, const ClientDiagnosis& client,
                   const Text& shape, Time now);

  [[nodiscard]] bool makes_room() const;
  // Further sentences, each after `. `.
  [[nodiscard]] std::string text() const;
  void write(JsonWriter& json) const;  // Members of an open object.

 private:
  struct Shape {
    ShapeOutlook outlook;
    std::string obstacle;
    std::vector<const TaskRecord*> victims;
    Time grace_until;
    std::string text;
  };

  [[nodiscard]] Shape explained(const ShapeOutlook& outlook) const;
  void add_victims(Shape& shape) const;
  [[nodiscard]] std::string hold_text(const Shape& shape) const;
  [[nodiscard]] Explanation obstacle_of(const ShapeOutlook& outlook) const;
  [[nodiscard]] std::string group_text(const Text& group) const;
  [[nodiscard]] std::string text_without_demand() const;
  [[nodiscard]] bool lends() const;
  [[nodiscard]] bool lacks_room() const;

  const Master& master_;
  const View& view_;
  ClientDiagnosis client_;
  Time now_;
  std::vector<Shape> shapes_;
  std::size_t waiting_ = 0;  // With the shapes that are left out.
};

// Adds a task's preemption and its capped priority to what is said of its state.
[[nodiscard]] Explanation with_rank(Explanation state, const TaskRank& rank, Time now);

}  // namespace meseta
