// DataMover carries out the DataTransfers of services, by orders to the agents of their volumes.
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
// Each order is repeated until its answer shows the next step, and only the phase is stored. So the
// next leader asks again, and finds out how far the agents are. volume_guard.hpp has their rules.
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
  static constexpr Duration kPreparationPatience = seconds(20);  // For room, and for first answers.
  static constexpr Duration kSilencePatience = minutes(2);       // Later, for an agent.
  static constexpr Duration kClientPatience = seconds(20);

  explicit DataMover(Host& host) : host_(host), principal_(host.owner().principal) {}

  // The time without a master is not held against anyone.
  void reset() { progress_.clear(); }
  // One step for all transfers of the service. Notes its waits. Returns whether a phase has
  // changed, which concerns the services that share its data.
  bool advance(State& state, Service& service, DataOffers& data, OfferPool& offers, Time now);
  // A launch has failed. If that is the doing of the volume's guard, the answer shows what to do.
  void inquire(const DataVolume& volume, Time now);
  // Returns the service that it concerns, or null. It counts as heard at the latest step.
  Service* hear(State& state, const DataAnswer& answer);

 private:
  // Of one phase of a transfer, or of a volume that waits to be opened.
  struct Progress {
    std::uint64_t ticket = 0;
    std::optional<DataTransfer::Phase> phase;
    Time since;  // It has last got on.
    Time began;
    Time copy_heard;
    Time next_orders{INT64_MIN};
    std::optional<DataAnswer> source;  // The latest answers.
    std::optional<DataAnswer> copy;
    bool source_answers = false;  // Since the latest orders.
    std::uint32_t breaks = 0;
    std::map<std::string, Misfit> misfits;
    std::string obstacle;
    std::string limit;  // Names the quota or the limit of a team that has no room for the copy.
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
  void let_client_read(Step& step, const DataVolume& volume);
  void release(Step& step);
  void open(Service& service, DataVolume& volume, Time now);
  void hear_of_volume(Service& service, DataVolume& volume, const DataAnswer& answer, Time now);

  Host& host_;
  std::string principal_;
  Time latest_;  // Of a step or an inquiry.
  std::uint64_t tickets_ = 0;
  std::map<std::string, Progress> progress_;  // By the mark of the volume.
};

}  // namespace meseta::services
