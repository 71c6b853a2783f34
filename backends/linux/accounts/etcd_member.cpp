#include "backends/linux/accounts/etcd_member.hpp"

#include <cstdlib>

#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::accounts {

namespace {

// Calls need a timeout, because a membership change never completes if etcd has no quorum.
constexpr Duration kEtcdCallTimeout = seconds(10);

std::string member_id_json(const EtcdMember::Entry& member) {
  return json_object({{"ID", json_quoted(member.id)}});
}

// Returns the major and minor numbers of `version`, or (0, 0) if the text cannot be parsed.
std::pair<long, long> etcd_release_of(const std::string& version) {
  char* rest = nullptr;
  const long major = std::strtol(version.c_str(), &rest, 10);
  return *rest == '.' ? std::pair(major, std::strtol(rest + 1, nullptr, 10)) : std::pair(0L, 0L);
}

}  // namespace

// An etcd cluster accepts members of its own minor release and, for upgrades, of the next minor
// release.
Result<void> check_etcd_versions(const std::string& own, const std::string& cluster) {
  const auto [own_major, own_minor] = etcd_release_of(own);
  const auto [major, minor] = etcd_release_of(cluster);
  if (own_major != 0 && std::pair(own_major, own_minor) < std::pair(3L, 4L) && major == 0)
    return refuse("this machine has etcd " + own + ", but a master needs etcd 3.4 or later");
  if (own_major == 0 || major == 0) return {};
  if (own_major == major && (own_minor == minor || own_minor == minor + 1)) return {};
  const std::string wanted = std::to_string(major) + "." + std::to_string(minor);
  return refuse("this machine has etcd " + own + ", which cannot join the other masters' etcd " +
                wanted + "; install etcd " + wanted + " here");
}

Result<EtcdMember> EtcdMember::of(const MachineFolder& folder, const MachineRecord& record) {
  const auto tls = Tls::load({.certificate = folder.file("master/store.pem"),
                              .key = folder.file("master/store.key"),
                              .authorities = folder.file("master/store-ca.pem")});
  TRY(tls);
  auto client =
      HttpClient::create(record.etcd_address(), {.tls = *tls}, {.answer = kEtcdCallTimeout});
  TRY(client);
  return EtcdMember(*std::move(client));
}

ErrorOr<Json> EtcdMember::call(const std::string& name, const std::string& body,
                               simdjson::dom::parser& parser) const {
  const auto answer = client_.ask({.method = "POST", .path = "/v3/" + name, .body = body});
  if (!answer) return refuse_as(ErrorKind::Unavailable, "etcd at " + answer.error().message);
  Json page;
  if (parser.parse(answer->body).get(page) != simdjson::SUCCESS) {
    return refuse_as(ErrorKind::Unavailable,
                     "etcd responded with status " + std::to_string(answer->status));
  }
  if (answer->status == 200) return page;
  return refuse_as(ErrorKind::Unavailable, text_in(page, "message"));
}

ErrorOr<void> EtcdMember::send_command(const std::string& name, const std::string& body) const {
  simdjson::dom::parser parser;
  TRY(call(name, body, parser));
  return {};
}

ErrorOr<EtcdMember::Status> EtcdMember::status() const {
  simdjson::dom::parser parser;
  const auto page = call("maintenance/status", "{}", parser);
  TRY(page);
  return Status{
      .bytes = std::atoll(text_in(*page, "dbSize").c_str()),
      .used_bytes = std::atoll(text_in(*page, "dbSizeInUse").c_str()),
      .revision = text_in(*page, "/header/revision"),
      .has_leader = !text_in(*page, "leader").empty(),
      .is_full = join_texts(texts_in(*page, "errors"), " ").find("NOSPACE") != std::string::npos};
}

// Right after a member starts, it does not know the cluster version yet. In that case, this returns
// the member's own version.
ErrorOr<std::string> EtcdMember::cluster_version() const {
  const auto answer = client_.ask({.method = "GET", .path = "/version"});
  if (!answer) return refuse_as(ErrorKind::Unavailable, "etcd at " + answer.error().message);
  simdjson::dom::parser parser;
  Json page;
  if (parser.parse(answer->body).get(page) != simdjson::SUCCESS)
    return refuse("etcd does not report its version");
  const std::string agreed = text_in(page, "etcdcluster");
  return etcd_release_of(agreed).first == 0 ? text_in(page, "etcdserver") : agreed;
}

ErrorOr<std::vector<EtcdMember::Entry>> EtcdMember::members() const {
  simdjson::dom::parser parser;
  const auto page = call("cluster/member/list", "{}", parser);
  TRY(page);
  std::vector<Entry> found;
  for (const Json member : list_in(*page, "members")) {
    found.push_back({text_in(member, "ID"), text_in(member, "name"),
                     join_texts(texts_in(member, "peerURLs"), ","), is_set(member, "isLearner")});
  }
  return found;
}

ErrorOr<void> EtcdMember::add_learner(const std::string& peer_url) const {
  return send_command(
      "cluster/member/add",
      json_object({{"peerURLs", json_array({std::string_view(json_quoted(peer_url))})},
                   {"isLearner", "true"}}));
}

ErrorOr<void> EtcdMember::promote(const Entry& member) const {
  return send_command("cluster/member/promote", member_id_json(member));
}

ErrorOr<void> EtcdMember::set_peer_url(const Entry& member, const std::string& url) const {
  return send_command(
      "cluster/member/update",
      json_object({{"ID", json_quoted(member.id)},
                   {"peerURLs", json_array({std::string_view(json_quoted(url))})}}));
}

ErrorOr<void> EtcdMember::remove(const Entry& member) const {
  return send_command("cluster/member/remove", member_id_json(member));
}

ErrorOr<void> EtcdMember::defragment(const Status& status) const {
  // Ignore errors, because the compaction fails if another master has already done it.
  if (status.is_full) {
    static_cast<void>(send_command(
        "kv/compaction",
        json_object({{"revision", json_quoted(status.revision)}, {"physical", "true"}})));
  }
  TRY(send_command("maintenance/defragment", "{}"));
  if (!status.is_full) return {};
  simdjson::dom::parser parser;
  const auto page = call("maintenance/alarm", R"({"action": "GET"})", parser);
  TRY(page);
  for (const Json alarm : list_in(*page, "alarms")) {
    if (text_in(alarm, "alarm") != "NOSPACE") continue;
    TRY(send_command("maintenance/alarm",
                     json_object({{"action", R"("DEACTIVATE")"},
                                  {"alarm", R"("NOSPACE")"},
                                  {"memberID", json_quoted(text_in(alarm, "memberID"))}})));
  }
  return {};
}

}  // namespace meseta::accounts
