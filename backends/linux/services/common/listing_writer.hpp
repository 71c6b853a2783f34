// ListingWriter keeps the files that list the healthy instances up to date, and runs their reload
// commands, one at a time.
//
// A file is current once its reload command has succeeded. A failed reload is retried. A new writer
// reloads all files, because the previous writer may have stopped between writing a file and
// reloading it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/io/reactor/reactor.hpp"
#include "services/rollout.hpp"

namespace meseta {

class ListingWriter {
 public:
  // `changed` is called when a reload has ended.
  ListingWriter(Reactor& reactor, std::function<void()> changed)
      : reactor_(reactor), changed_(std::move(changed)) {}

  // Brings the listings up to date with `state`. Call it after each change of the state.
  void update(const services::State& state);
  void update(const std::vector<services::Listing>& listings, const services::Addresses& addresses);

  [[nodiscard]] services::Publication publication() const;
  // Returns the error that keeps a file from being current, or an empty string if nothing has
  // failed.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  void write_next();
  [[nodiscard]] Result<void> begin(const services::Listing& listing);
  void end(const services::Listing& listing, const Result<void>& result);
  // Returns a function that runs `work`, unless this object has been destroyed by the time of the
  // call.
  [[nodiscard]] std::function<void()> guarded(std::function<void()> work) const;

  Reactor& reactor_;
  std::function<void()> changed_;
  // The listings as they should be and as they currently are, keyed by path. Each holds the filled
  // text of its file instead of the template.
  std::map<std::string, services::Listing> wanted_;
  std::map<std::string, services::Listing> current_;
  std::map<std::string, std::string> failures_;
  // The reason why a template could not be filled, or empty. The file of such a template is left
  // unchanged.
  std::string template_error_;
  std::string last_tried_;
  bool busy_ = false;
  std::string problem_;
  std::shared_ptr<int> alive_ = std::make_shared<int>();
};

}  // namespace meseta
