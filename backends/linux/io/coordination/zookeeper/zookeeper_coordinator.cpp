#include "backends/linux/io/coordination/zookeeper/zookeeper_coordinator.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "backends/linux/io/coordination/zookeeper/zookeeper_session.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::string_view kJsonInfoLabel = "json.info_";

// Returns the sequence number at the end of a master's node name, by which Mesos clients sort the
// masters. Returns an empty string for other nodes.
std::string number_of_node(const std::string& name) {
  std::string number = name.substr(name.rfind('_') + 1);
  if (number.find_first_not_of("0123456789") != std::string::npos) number.clear();
  return number;
}

class ZooKeeperCoordinator final : public Coordinator {
 public:
  ZooKeeperCoordinator(const StoreAccess& access, std::function<void()> changed)
      : access_(access),
        changed_(std::move(changed)),
        own_folder_(access.url.path + "/meseta"),
        old_clients_(access.url.path + "/v0") {}

  Result<Head> head() override {
    const auto session = connected();
    TRY(session);
    (*session)->sync(own_folder_);
    const auto nodes = (*session)->nodes(own_folder_, std::vector<std::string>{"head"});
    TRY(nodes);
    const Session::Node& node = nodes->front();
    return node.exists ? Head{node.bytes, node.version} : Head{};
  }

  Result<std::vector<std::string>> part_names() override {
    const auto session = connected();
    TRY(session);
    return (*session)->children(own_folder_ + "/parts");
  }

  // A read of many parts uses a separate session. A session answers requests in order, so on a slow
  // link the read would otherwise delay the renewal of the election entry for too long.
  Result<std::optional<std::string>> read(std::span<const std::string> names) override {
    constexpr std::size_t kSharingPartsMax = 4;
    const auto session = names.size() > kSharingPartsMax ? Session::open(access_, {}) : connected();
    TRY(session);
    (*session)->sync(own_folder_);
    const auto nodes = (*session)->nodes(own_folder_ + "/parts", names);
    TRY(nodes);
    std::string bytes;
    for (const Session::Node& node : *nodes) {
      if (!node.exists) return std::nullopt;
      bytes += node.bytes;
    }
    return bytes;
  }

  Outcome commit(const Change& change) override {
    const auto session = connected();
    if (!session) return {.why = session.error().message};
    if (!change.head.version) {
      if (Outcome outcome = make_folders(**session); outcome.kind != Outcome::Kind::Done)
        return outcome;
    }
    const std::string parts = own_folder_ + "/parts/";
    std::vector<Session::Step> steps;
    if (!change.election_entry.empty())
      steps.push_back({Kind::Check, own_folder_ + "/reports/" + change.election_entry});
    for (const std::string& name : change.removed) steps.push_back({Kind::Remove, parts + name});
    if (change.created) {
      steps.push_back({Kind::Create, parts + change.created->name, change.created->bytes});
    }
    steps.push_back({change.head.version ? Kind::Set : Kind::Create, own_folder_ + "/head",
                     change.head.text, static_cast<std::int32_t>(change.head.version.value_or(0))});
    return (*session)->apply(steps);
  }

  Result<Duration> join_election(const std::string& token, const std::string& info) override {
    const auto session = connected();
    TRY(session);
    if (const Outcome folders_outcome = make_folders(**session);
        folders_outcome.kind != Outcome::Kind::Done) {
      return refuse(folders_outcome.why);
    }
    const Session::Step for_clients{.kind = Kind::Create,
                                    .path = access_.url.path + "/" + std::string(kJsonInfoLabel),
                                    .bytes = info,
                                    .ephemeral = true,
                                    .sequential = true,
                                    .for_all_readers = true};
    election_session_ = *session;
    report_path_ = own_folder_ + "/reports/" + token;
    std::vector<Session::Step> steps{
        for_clients, {.kind = Kind::Create, .path = report_path_, .ephemeral = true}};
    // A prefix for the error message that names the additional folder. Errors already name PATH.
    std::string folders;
    std::string protobuf;
    if (access_.protobuf_info != nullptr) {
      folders = "while creating nodes under this path and under " + old_clients_ + ": ";
      protobuf = access_.protobuf_info(info);
      Session::Step& for_old_clients = steps.emplace_back(for_clients);
      for_old_clients.path = old_clients_ + "/info_";
      for_old_clients.bytes = protobuf;
    }
    const Outcome outcome = (*session)->apply(steps);
    if (outcome.kind != Outcome::Kind::Done) return refuse(folders + outcome.why);
    return (*session)->granted_timeout();
  }

  // Renews the entry with a write, because a server that is partitioned from the other servers
  // still answers pings and reads.
  Result<bool> renew(const std::string& report) override {
    const auto session = election_session_.lock();
    if (!session || session->ended()) return false;
    TRY(session->await_connection());
    const Outcome outcome = session->apply({{Kind::Set, report_path_, report}});
    if (outcome.kind == Outcome::Kind::Conflict) return false;
    if (outcome.kind != Outcome::Kind::Done) return refuse(outcome.why);
    return true;
  }

  void leave_election() override {
    const auto ending = std::exchange(election_session_, {}).lock();
    const std::lock_guard lock(mutex_);
    if (session_ == ending) session_.reset();
  }

  // The reports are read after the masters' nodes are listed and before those nodes are read. So a
  // Meseta master that joins or leaves during this call is never returned without its report, and
  // cannot be mistaken for a Mesos master.
  Result<std::vector<ElectionEntry>> election_entries() override {
    const auto session = connected();
    TRY(session);
    const auto names = master_names(**session);
    TRY(names);
    const auto tokens = (*session)->children(own_folder_ + "/reports");
    TRY(tokens);
    const auto reports = (*session)->nodes(own_folder_ + "/reports", *tokens);
    TRY(reports);
    std::map<std::int64_t, ElectionEntry> entries_by_czxid;
    for (std::size_t i = 0; i < tokens->size(); ++i) {
      entries_by_czxid[(*reports)[i].created_by] = {.token = (*tokens)[i],
                                                    .report = (*reports)[i].bytes};
    }
    const auto nodes = (*session)->nodes(access_.url.path, *names);
    TRY(nodes);
    std::vector<ElectionEntry> election_entries;
    for (std::size_t i = 0; i < names->size(); ++i) {
      const Session::Node& node = (*nodes)[i];
      if (!node.exists) continue;
      ElectionEntry election_entry = entries_by_czxid[node.created_by];
      if ((*names)[i].starts_with(kJsonInfoLabel)) election_entry.info = node.bytes;
      election_entries.push_back(std::move(election_entry));
    }
    return election_entries;
  }

  Result<std::vector<std::string>> master_infos() override {
    const auto session = connected();
    TRY(session);
    auto names = master_names(**session);
    TRY(names);
    std::erase_if(*names,
                  [](const std::string& name) { return !name.starts_with(kJsonInfoLabel); });
    const auto nodes = (*session)->nodes(access_.url.path, *names);
    TRY(nodes);
    std::vector<std::string> infos;
    for (const Session::Node& node : *nodes) {
      if (node.exists) infos.push_back(node.bytes);
    }
    return infos;
  }

 private:
  using Session = ZooKeeperSession;
  using Kind = Session::Step::Kind;

  // Returns the current session if it has not ended. Otherwise makes `successor` the current
  // session and returns it. The old session is closed only after the lock is released.
  std::shared_ptr<Session> live_session(std::shared_ptr<Session> successor = nullptr) {
    const std::lock_guard lock(mutex_);
    if (!session_ || session_->ended()) session_.swap(successor);
    return session_;
  }

  Result<std::shared_ptr<Session>> connected() {
    std::shared_ptr<Session> session = live_session();
    if (!session) {
      const auto opened = Session::open(access_, changed_);
      TRY(opened);
      session = live_session(*opened);
    }
    TRY(session->await_connection());
    return session;
  }

  Result<std::vector<std::string>> master_names(Session& session) const {
    auto names = session.children(access_.url.path, true);
    TRY(names);
    std::erase_if(*names, [](const std::string& name) { return number_of_node(name).empty(); });
    std::sort(names->begin(), names->end(), [](const std::string& a, const std::string& b) {
      return number_of_node(a) < number_of_node(b);
    });
    return names;
  }

  // Creates all folders that the coordinator needs. ZooKeeper also denies the creation of a folder
  // that already exists, if its parent belongs to another user. So a denial counts as an error only
  // if the last folder is missing afterwards.
  Outcome make_folders(Session& session) const {
    std::vector<std::string> folders;
    for (std::size_t end = 0; end != std::string::npos;) {
      end = own_folder_.find('/', end + 1);
      folders.push_back(own_folder_.substr(0, end));
    }
    if (access_.protobuf_info != nullptr) folders.push_back(old_clients_);
    folders.insert(folders.end(), {own_folder_ + "/parts", own_folder_ + "/reports"});
    Outcome refusal{.kind = Outcome::Kind::Done};
    for (const std::string& folder : folders) {
      Outcome outcome =
          session.apply({{.kind = Kind::Create,
                          .path = folder,
                          .for_all_readers = !folder.starts_with(own_folder_ + "/")}});
      outcome.why = folder + ": " + outcome.why;
      if (outcome.kind == Outcome::Kind::Unknown) return outcome;
      if (outcome.kind == Outcome::Kind::Refused) refusal = std::move(outcome);
    }
    const auto last = session.nodes(own_folder_, std::vector<std::string>{"reports"});
    if (last && last->front().exists) return {.kind = Outcome::Kind::Done};
    // If the check itself failed, the outcome is unknown, because the denial may have been for a
    // folder that already exists.
    return last ? refusal : Outcome{.why = last.error().message};
  }

  const StoreAccess access_;
  const std::function<void()> changed_;
  const std::string own_folder_;  // The folder PATH/meseta, which Mesos clients ignore.
  const std::string old_clients_;
  std::weak_ptr<Session> election_session_;
  std::string report_path_;
  std::mutex mutex_;
  std::shared_ptr<Session> session_;
};

}  // namespace

Result<void> remove_zookeeper_path(const StoreUrl& url) {
  const auto session = ZooKeeperSession::open({.url = url}, {});
  TRY(session);
  std::vector<std::string> paths{url.path};  // Each path is listed after its parent.
  for (std::size_t i = 0; i < paths.size(); ++i) {
    const auto names = (*session)->children(paths[i]);
    TRY(names);
    for (const std::string& name : *names) paths.push_back(paths[i] + "/" + name);
  }
  for (; !paths.empty(); paths.pop_back()) {
    const auto removed = (*session)->apply({{ZooKeeperSession::Step::Kind::Remove, paths.back()}});
    if (removed.kind == Coordinator::Outcome::Kind::Unknown) return refuse(removed.why);
  }
  return {};
}

std::shared_ptr<Coordinator> zookeeper_coordinator(const StoreAccess& access,
                                                   std::function<void()> changed) {
  return std::make_shared<ZooKeeperCoordinator>(access, std::move(changed));
}

}  // namespace meseta
