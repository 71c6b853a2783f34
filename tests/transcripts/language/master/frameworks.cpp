#include "tests/transcripts/language/master/master_subject.hpp"
#include "tests/transcripts/language/terms.hpp"

namespace meseta::transcript {

std::span<const Command<MasterSubject>> MasterSubject::framework_commands() {
  using S = MasterSubject;
  static constexpr Command<S> kCommands[] = {
      {"subscribe FRAMEWORK [role=ROLE|roles=ROLE,...|no-roles] [suppressed=ROLE,...] "
       "[failover=TIME] [drain_delay=TIME] "
       "[principal=NAME] [user=NAME] [partition_aware=no] [id=FRAMEWORK|none] "
       "[session=new|SESSION] "
       "[capabilities=NAME,...|none] [constraints=CONSTRAINTS] [smallest=ROLE=ALTERNATIVES+...]",
       &S::subscribe,
       "subscribes, under the id it was told, as it did before; role * at first; on a SESSION that "
       "was opened, it is a process from before"},
      {"open FRAMEWORK", &S::open, "one more session, on which nothing has been said yet"},
      {"suppress FRAMEWORK [ROLES]", &S::suppress, "no offers for these roles, or for all"},
      {"revive FRAMEWORK [ROLES]", &S::revive, "offers again, and no refusal counts any more"},
      {"teardown FRAMEWORK", &S::teardown, "ends the framework"},
  };
  return kCommands;
}

void MasterSubject::subscribe(Words& words) {
  const std::string name = words.next("the framework");
  const auto found = frameworks_.find(name);
  FrameworkPeer peer = found == frameworks_.end() ? FrameworkPeer{} : found->second;
  if (found == frameworks_.end()) {
    peer.info = {.name = Text(name),
                 .user = Text("alice"),
                 .principal = Text("alice"),
                 .roles = {Text("*")},
                 .failover_timeout = days(7)};
  }
  if (const auto role = words.option("role")) peer.info.roles = {Text(*role)};
  if (const auto roles = words.texts_option("roles"); !roles.empty()) peer.info.roles = roles;
  if (words.flag("no-roles")) peer.info.roles = {};
  if (const auto span = words.span_option("failover")) peer.info.failover_timeout = *span;
  if (const auto span = words.span_option("drain_delay")) peer.info.drain_delay = *span;
  if (const auto principal = words.option("principal")) peer.info.principal = Text(*principal);
  if (const auto user = words.option("user")) peer.info.user = Text(*user);
  if (const auto aware = words.option("partition_aware"))
    peer.info.partition_aware = *aware != "no";
  read_terms(words, peer.info.roles.empty() ? Text("*") : peer.info.roles.front(),
             peer.info.capabilities, peer.info.constraints, peer.info.smallest_offers);
  peer.suppressed = words.texts_option("suppressed");
  const auto id = words.option("id");
  const auto session = words.option("session");
  words.finish();

  Subscribe call{
      .framework = peer.id, .info = make_ref(peer.info), .suppressed_roles = peer.suppressed};
  if (id) call.framework = *id == "none" ? FrameworkId{} : names_.frameworks.get(*id);
  if (session && *session != "new") {
    peer.session = names_.sessions.get(*session);
    return hear_from(peer, std::move(call));
  }
  connect(name, peer, session.has_value(), false);
  frameworks_[name] = peer;
  hear_from(peer, std::move(call));
}

void MasterSubject::open(Words& words) {
  const std::string name = words.next("the framework");
  words.finish();
  new_session(name);
}

void MasterSubject::suppress(Words& words) {
  const FrameworkPeer& peer = framework(words.next("the framework"));
  Suppress call{words.texts()};
  words.finish();
  hear_from(peer, std::move(call));
}

void MasterSubject::revive(Words& words) {
  const FrameworkPeer& peer = framework(words.next("the framework"));
  Revive call{words.texts()};
  words.finish();
  hear_from(peer, std::move(call));
}

void MasterSubject::teardown(Words& words) {
  const FrameworkPeer& peer = framework(words.next("the framework"));
  words.finish();
  hear_from(peer, Teardown{});
}

}  // namespace meseta::transcript
