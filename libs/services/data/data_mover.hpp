// DataMover carries out the DataTransfers of services by sending orders to the agents that have the
// volumes.
//
//     scheduler                       source                      copy
//        |-- makes the copy, Ask ------>|--------------------------->|      Preparing
//        |   stops the instance         |                            |      Copying
//        |-- Seal --------------------->|                            |
//        |-- Fetch ---------------------|--------------------------->|
//        |                              |======= the archive =======>|
//        |-- Retire ------------------->|                            |
//        |   the copy is the volume     |                            |
//        |-- Open ----------------------|--------------------------->|
//
// Each order is repeated until its answer shows that the next step can begin. Only the phase of a
// transfer is stored, so a new leader asks the agents again to find out how far they are.
// volume_guard.hpp describes the rules that the agents follow.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "services/data/data_offers.hpp"
#include "services/data/volume_guard.hpp"
#include "services/host.hpp"

namespace meseta::services {

class DataMover {
 public:
  // How long the phase Preparing waits for free capacity for the copy, and for the agents' first
  // answers.
  static constexpr Duration kPreparationTimeout = seconds(20);
  // How long a transfer waits for an agent that does not answer, after the phase Preparing.
  static constexpr Duration kSilenceTimeout = minutes(2);
  static constexpr Duration kClientTimeout = seconds(20);

  explicit DataMover(Host& host) : host_(host), principal_(host.owner().principal) {}

  // Forgets the progress of all transfers and restarts their timeouts, so that the time without a
  // master does not count toward them.
  void reset() { progress_.clear(); }
  // Advances all transfers of the service by one step, and records what the service is waiting for.
  // Returns true if the phase of a transfer has changed, which affects the services that share this
  // service's data.
  bool advance(State& state, Service& service, DataOffers& data, OfferPool& offers, Time now);
  // Asks the agent for the state of the volume after a launch on it has failed. If the volume's
  // VolumeGuard has blocked the launch, the answer shows how to recover.
  void query_volume(const DataVolume& volume, Time now);
  // Processes an agent's answer to an order. Returns the service that the answer affects, or null.
  // The answer is treated as if it had arrived at the time of the latest step.
  Service* on_answer(State& state, const DataAnswer& answer);

 private:
  // The progress of one phase of a transfer, or of a volume that is waiting to be opened.
  struct Progress {
    std::uint64_t ticket = 0;
    std::optional<DataTransfer::Phase> phase;
    Time since;  // The time at which the transfer last made progress.
    Time began;
    Time copy_last_seen;
    Time next_orders{INT64_MIN};
    std::optional<DataAnswer> source;  // The latest answer about the source volume.
    // The latest answer about the copy. During an export, the latest answer to the order Send.
    std::optional<DataAnswer> copy;
    // True if the source's agent has answered since the latest order to fill the copy.
    bool source_answered = false;
    std::uint32_t disconnects = 0;
    std::map<std::string, UnfitReason> unfit_reasons;
    std::string wait_reason;
    // A message that names the quota or the team's limit that the copy would exceed, or empty.
    std::string limit;
  };
  struct Step;

  Progress& progress_of(const DataVolume& volume, std::optional<DataTransfer::Phase> phase,
                        Time now);
  void send(const DataVolume& volume, const Progress& progress, DataOrder order);
  void place_copy(Step& step, DataOffers& data, OfferPool& offers) const;
  void prepare(Step& step, DataOffers& data, OfferPool& offers);
  void export_old_copy(Step& step);
  void copy(Step& step);
  void fill(Step& step, const DataAnswer& source);
  void serve_export(Step& step, const DataVolume& volume);
  void release(Step& step);
  void open(Service& service, DataVolume& volume, Time now);
  void on_volume_answer(Service& service, DataVolume& volume, const DataAnswer& answer, Time now);

  Host& host_;
  std::string principal_;
  Time latest_;  // The time of the latest call of advance() or query_volume().
  std::uint64_t tickets_ = 0;
  std::map<std::string, Progress> progress_;  // Keyed by DataVolume::mark.
};

}  // namespace meseta::services
