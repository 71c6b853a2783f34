// ListingWriter keeps the files that list the healthy instances up to date, and runs their reload
// commands, one at a time.
//
// A file is current when its reload has succeeded. One that fails is tried again. A new writer
// reloads all files, as the one before may have ended between a write and its reload.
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

  // Call it after each change of the state.
  void update(const services::State& state);
  void update(const std::vector<services::Listing>& listings, const services::Addresses& addresses);

  [[nodiscard]] services::Publication publication() const;
  // Why a file is not current. Empty if nothing has failed.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  void write_next();
  [[nodiscard]] Result<void> begin(const services::Listing& listing);
  void end(const services::Listing& listing, const Result<void>& result);
  // Runs `work` later, unless this object is gone by then.
  [[nodiscard]] std::function<void()> guarded(std::function<void()> work) const;

  Reactor& reactor_;
  std::function<void()> changed_;
  // By path. They have the text of the file in place of the template.
  std::map<std::string, services::Listing> wanted_;
  std::map<std::string, services::Listing> current_;
  std::map<std::string, std::string> failures_;
  std::string unfilled_;  // Why a template gives no text. Its file stays as it is.
  std::string last_tried_;
  bool busy_ = false;
  std::string problem_;
  std::shared_ptr<int> alive_ = std::make_shared<int>();
};

}  // namespace meseta
