// Replay runs the events of a history again, and checks that they produce the same digest.
//
// A replay uses new components and no backend. The first event of each node is Boot, which tells
// the factory which component to create. The actions that components request are added to the
// digest, but are not carried out.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/event/history.hpp"
#include "engine/loop/dispatcher.hpp"

namespace meseta {

// Creates the component for a Boot event from the configuration in the history.
class ComponentFactory {
 public:
  ComponentFactory() = default;
  ComponentFactory(const ComponentFactory&) = delete;
  ComponentFactory& operator=(const ComponentFactory&) = delete;
  virtual ~ComponentFactory() = default;

  // Returns the component for the node that boots, or null if the configuration has no such
  // component.
  virtual std::unique_ptr<Component> make(const Boot& boot) = 0;
};

class Replay {
 public:
  // The caller must already have called `reader.head()`.
  Replay(HistoryReader& reader, ComponentFactory& factory) : reader_(reader), factory_(factory) {}

  // Replays the next event and returns it. Returns no value at the end of the history and after an
  // error (see problem()).
  std::optional<Handled> step();

  [[nodiscard]] const Dispatcher& dispatcher() const { return dispatcher_; }

  // Returns a description of the error in the history, or an empty string if there is none. A file
  // that ends before its closing record also counts as an error.
  [[nodiscard]] const std::string& problem() const { return problem_; }

  // Returns true if the replay has reached the closing record without an error, and that record has
  // the same number of events and the same digest as the replay.
  [[nodiscard]] bool agrees() const;

 private:
  std::vector<std::unique_ptr<Component>> components_;
  Dispatcher dispatcher_;
  HistoryReader& reader_;
  ComponentFactory& factory_;
  std::string problem_;
};

}  // namespace meseta
