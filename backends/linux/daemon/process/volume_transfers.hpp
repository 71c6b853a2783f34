// VolumeTransfers serves the orders of services::DataMover for the agents of a process, and the
// route by which the files of a volume come and go:
//
//     GET  /data/archive     the volume as a tar archive
//     POST /data/archive     fills it
//
// A request has `Authorization: Bearer SECRET`, and needs nothing else. The secret names one
// transfer of one volume, which the leader has ordered for a caller that may change its service.
// With `?probe=true` the answer only says whether the agent waits for that request: 204, or 404.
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

  // `program`: the path of meseta-archive. `tls`: that of the process as a client, or null.
  VolumeTransfers(const DaemonServices& services, std::string program,
                  const std::shared_ptr<const Tls>& tls);

  // `work` is the folder of the agent.
  void add(NodeId node, const Agent& agent, std::string work);
  [[nodiscard]] HttpServer::Admission admission(const HttpRequest& head);
  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);

 private:
  struct Member {
    const Agent* agent = nullptr;
    std::string work;
  };
  // The latest order about a volume.
  struct Asked {
    NodeId node;
    services::DataOrder order;
    PersistentVolume volume;
    std::string work;
    std::optional<PersistentVolume> replaced;  // The volume that `order.replaced` names.
  };
  // Of Seal: the readiness to be read by another agent. Else what that order has begun.
  struct Work {
    Asked asked;
    services::VolumeGuard guard;
    Time renewed;
    std::string secret;  // Of Seal.
    std::string key;     // The hash of the secret that a request must have. Empty: it takes none.
    services::DataAnswer::Work state = services::DataAnswer::Work::Waiting;
    std::uint64_t bytes = 0;
    std::string failure;
    std::unique_ptr<ArchiveCopy> copy;
  };
  using WorkName = std::pair<std::string, services::DataOrder::Kind>;  // With the mark.

  void hear(NodeId node, std::string_view bytes);
  void go_on(const Asked& asked, services::DataAnswer answer);
  [[nodiscard]] Work& work_for(const Asked& asked, const services::VolumeGuard& guard);
  void fetch(Work& work);
  [[nodiscard]] ArchiveTerms terms_of(const Work& work) const;
  [[nodiscard]] ArchiveDone ending(const Work& work);
  void empty_copy(const Asked& asked) const;
  void note_filled(Work& work);
  void tell(Work& work);
  void answer(const Asked& asked, services::DataAnswer answer);
  [[nodiscard]] Work* awaiting(const HttpRequest& request);
  void drop_forsaken();

  DaemonServices services_;
  std::string program_;
  std::shared_ptr<const Tls> tls_;
  std::map<NodeId, Member> members_;
  std::map<std::string, std::uint32_t> at_disk_;  // Orders that wait for the disk, by mark.
  std::map<WorkName, Work> works_;
};

}  // namespace meseta
