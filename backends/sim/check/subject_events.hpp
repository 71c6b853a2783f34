// SubjectEvents is an observer that keeps the last events about the subject of a failure. It finds
// the subject, which is a task, a node or a framework, in the failure's text:
//
//     task web-3 of framework 0000000000000001-0000 runs, but ...     events that name the task, or
//                                                                     have sent something about it
//     at 12.5s node 7: ...                                            events of the node
//     framework web still waits: ...                                  events of its process
//
// Filtering is needed because the last events of the whole cluster may have nothing to do with the
// failure, for example if a task was forgotten long before.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "backends/sim/world.hpp"

namespace meseta {

class SubjectEvents final : public Observer {
 public:
  static constexpr std::size_t kKept = 50;

  explicit SubjectEvents(const std::string& failure);
  // Sets the world whose events are observed. Must be called before the first event. The world must
  // outlive this object.
  void watch(const World& world) { world_ = &world; }

  // Records an event. Events after the first violation are ignored.
  void handled(const Handled& what, std::span<const Want> wants) override;

  // Returns the kept events, one per line, with the names of their nodes. If the failure names no
  // subject, or no event is about the subject, returns the last events of the whole cluster.
  [[nodiscard]] std::string text() const;

 private:
  [[nodiscard]] bool about_subject(const Handled& what, const std::string& line) const;
  [[nodiscard]] std::string describe_sends(std::span<const Want> wants) const;
  [[nodiscard]] std::string with_node_names(const Handled& what, std::string line) const;
  [[nodiscard]] const std::string& name_of(NodeId node) const;

  // The name of the task in quotes, as printed events show it: `"web-3"`. Empty if the failure
  // names no task.
  std::string task_;
  std::string framework_;  // The name or id of the framework in the failure, if any.
  NodeId node_;
  const World* world_ = nullptr;
  bool failed_ = false;
  std::vector<std::string> names_;  // The name of each node, indexed by node id.
  std::deque<std::string> kept_;
  std::deque<std::string> all_;  // The last events of the whole cluster, whatever their subject.
};

}  // namespace meseta
