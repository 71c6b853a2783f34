// VolumeTransfers carries out the orders of services::DataMover for the agents of a process. It
// also serves the route through which a volume's files are downloaded and uploaded:
//
//     GET  /data/archive     returns the volume as a tar archive
//     POST /data/archive     fills the volume from a tar archive
//
// A request needs only the header `Authorization: Bearer SECRET`. The secret identifies one
// transfer of one volume, which the leader has ordered for a caller that may change the volume's
// service. With `?probe=true` nothing is transferred: the status is 204 if the agent expects the
// request, and 404 otherwise.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "backends/linux/containers/volumes/archive_streams.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "engine/agent/agent.hpp"
#include "services/data/volume_guard.hpp"

namespace meseta {

class VolumeTransfers {
 public:
  static constexpr std::string_view kRoute = "/data/archive";

  // `program` is the path of meseta-archive. `tls` holds the TLS settings for outgoing connections,
  // and is null without TLS.
  VolumeTransfers(const DaemonServices& services, std::string program,
                  const std::shared_ptr<const Tls>& tls);

  // Adds an agent whose volumes can be transferred. `work` is the agent's folder.
  void add(NodeId node, const Agent& agent, std::string work);
  [[nodiscard]] HttpServer::Admission admission(const HttpRequest& head);
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);

 private:
  struct Member {
    const Agent* agent = nullptr;
    std::string work_folder;
  };
  // An order from the leader, together with the agent and the volume that it concerns.
  struct VolumeOrder {
    NodeId node;
    services::DataOrder order;
    PersistentVolume volume;
    std::string work_folder;
    std::optional<PersistentVolume> replaced;  // The volume that `order.replaced` names.
  };
  // A transfer that an order has started. For a Seal order, it stands for the volume waiting to be
  // read by another agent.
  struct Transfer {
    VolumeOrder request;
    services::VolumeGuard guard;
    Time renewed;
    // For a Seal order: the secret with which another agent can read the volume.
    std::string secret;
    // The hash of the secret that a request must present. If empty, the transfer accepts no
    // requests.
    std::string key;
    services::DataAnswer::Work state = services::DataAnswer::Work::Waiting;
    std::uint64_t bytes = 0;
    std::string failure;
    std::unique_ptr<ArchiveCopy> copy;
  };
  // The key of a transfer: the DataVolume::mark of its volume, and the kind of its order.
  using TransferKey = std::pair<std::string, services::DataOrder::Kind>;

  void receive_order(NodeId node, std::string_view bytes);
  void run_order(const VolumeOrder& asked, services::DataAnswer answer);
  [[nodiscard]] Transfer& transfer_for(const VolumeOrder& asked,
                                       const services::VolumeGuard& guard);
  void fetch(Transfer& work);
  [[nodiscard]] ArchiveOptions archive_options(const Transfer& work) const;
  [[nodiscard]] ArchiveDone done_callback(const Transfer& work);
  void clear_failed_copy(const VolumeOrder& asked) const;
  void mark_complete(Transfer& work);
  void report_progress(Transfer& work);
  void answer(const VolumeOrder& asked, services::DataAnswer answer);
  [[nodiscard]] Transfer* find_transfer(const HttpRequest& request);
  void drop_abandoned();

  DaemonServices services_;
  std::string program_;
  std::shared_ptr<const Tls> tls_;
  std::map<NodeId, Member> members_;
  // The number of orders that are waiting for disk access, for each volume mark.
  std::map<std::string, std::uint32_t> disk_orders_;
  std::map<TransferKey, Transfer> transfers_;
};

}  // namespace meseta
