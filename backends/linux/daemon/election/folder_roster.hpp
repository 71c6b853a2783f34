// FolderRoster lets the candidates of an election in a shared folder exchange their reports.
//
//     candidates/<random name>    one line with a number that rises each second, and the report
//
// Each process holds a lock on its own file, and removes the files that nobody has locked. A report
// whose number stops rising is not current. Earlier releases neither read nor write these files.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/election/candidate_report.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class FolderRoster {
 public:
  // The roster must exist for as long as the reactor runs.
  FolderRoster(Reactor& reactor, const std::string& folder, Duration timeout);

  // Publishes this candidate's report. The roster reads and writes no files before the first call.
  void report(const CandidateReport& own);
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
