// FolderRoster is how the candidates on a shared folder exchange their reports.
//
//     candidates/<random name>    a number that rises each second, and the report, in one line
//
// Each process holds the lock of its file, and removes the files that nobody holds. A report whose
// number stands still is not current. Earlier releases neither read nor write these files.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/election/candidate_report.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class FolderRoster {
 public:
  // It must exist as long as the reactor runs.
  FolderRoster(Reactor& reactor, const std::string& folder, Duration timeout);

  void report(const CandidateReport& own);  // Nothing is read or written before the first call.
  [[nodiscard]] std::vector<CandidateReport> others() const;

 private:
  struct Files;
  struct Entry {
    std::string line;
    CandidateReport report;
    Time changed_at;
  };

  void exchange();

  Reactor& reactor_;
  Duration timeout_;
  std::shared_ptr<Files> files_;
  std::string own_;
  std::vector<Entry> others_;
};

}  // namespace meseta
