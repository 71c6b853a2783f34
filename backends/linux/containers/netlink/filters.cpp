#include "backends/linux/containers/netlink/filters.hpp"

#include <arpa/inet.h>
#include <linux/pkt_cls.h>
#include <linux/tc_act/tc_mirred.h>
#include <netlink/route/act/mirred.h>
#include <netlink/route/action.h>
#include <netlink/route/classifier.h>
#include <netlink/route/cls/u32.h>

#include <cerrno>
#include <cstdio>

#include "backends/linux/containers/netlink/libnl.hpp"
#include "engine/base/try.hpp"

namespace meseta::netlink {

namespace {

// The parent handle of filters on received packets. It works with both the `ingress` and the
// `clsact` qdisc.
constexpr std::uint32_t kReceived = TC_H_MAKE(TC_H_CLSACT, TC_H_MIN_INGRESS);
// The kernel gives root tables ids that start at this value.
constexpr std::uint32_t kRootIdMin = 0x800;
constexpr unsigned kTableShift = 20;
constexpr unsigned kBucketShift = 12;

std::uint32_t handle_of(const FilterPlace& place) {
  return place.table.id << kTableShift | place.bucket << kBucketShift | place.node;
}

// Describes `place` for an error message, with the handle in the form that tc(8) shows.
std::string place_text(const FilterPlace& place) {
  std::array<char, 64> text{};
  std::snprintf(text.data(), text.size(), "u32 filter %x:%x:%x of priority %u", place.table.id,
                place.bucket, place.node, place.table.priority);
  return text.data();
}

// Returns the header for a netlink request about the filter at `place`.
Result<tcmsg> header_of(Socket& socket, const Link& link, const FilterPlace& place) {
  const auto protocol = static_cast<std::uint16_t>(place.table.protocol);
  tcmsg header{.tcm_ifindex = link.index,
               .tcm_handle = handle_of(place),
               .tcm_parent = kReceived,
               .tcm_info = std::uint32_t{place.table.priority} << 16U | htons(protocol)};
  if (place.table.id != 0) return header;
  // The kernel chooses the id of a root table, so ask the kernel for it.
  tcmsg root = header;
  root.tcm_handle = TC_U32_ROOT;
  const auto add_id = [&](nl_msg* message) {
    header.tcm_handle |= static_cast<const tcmsg*>(nlmsg_data(nlmsg_hdr(message)))->tcm_handle;
  };
  TRY(socket.send({.what = "find the table of " + place_text(place) + " on " + link.name,
                   .build = query(RTM_GETTFILTER, 0, root),
                   .read = add_id,
                   .ignored_errors = {ENOENT, EINVAL}}));
  return header;
}

Owned<rtnl_cls> new_u32(const Link& link, const FilterPlace& place) {
  auto classifier = own(rtnl_cls_alloc());
  rtnl_tc_set_ifindex(TC_CAST(classifier.get()), link.index);
  rtnl_tc_set_parent(TC_CAST(classifier.get()), kReceived);
  rtnl_tc_set_handle(TC_CAST(classifier.get()), handle_of(place));
  rtnl_tc_set_kind(TC_CAST(classifier.get()), "u32");
  rtnl_cls_set_prio(classifier.get(), place.table.priority);
  rtnl_cls_set_protocol(classifier.get(), static_cast<std::uint16_t>(place.table.protocol));
  return classifier;
}

auto addition_of(const Owned<rtnl_cls>& filter) {
  return [&filter](nl_msg** to) {
    return rtnl_cls_build_add_request(filter.get(), NLM_F_CREATE | NLM_F_EXCL, to);
  };
}

void write_action(const Filter& filter, rtnl_cls* to) {
  if (filter.action == Filter::Action::Jump) {
    rtnl_u32_set_link(to, static_cast<std::uint32_t>(filter.target) << kTableShift);
    rtnl_u32_set_hashmask(to, filter.bucket.mask, filter.bucket.offset);
    return;
  }
  rtnl_u32_set_cls_terminal(to);
  if (filter.action == Filter::Action::Pass) return;
  const bool mirror = filter.action == Filter::Action::Mirror;
  const auto action = own(rtnl_act_alloc());
  rtnl_tc_set_kind(TC_CAST(action.get()), "mirred");
  rtnl_mirred_set_action(action.get(), mirror ? TCA_EGRESS_MIRROR : TCA_EGRESS_REDIR);
  rtnl_mirred_set_policy(action.get(), mirror ? TC_ACT_UNSPEC : TC_ACT_STOLEN);
  rtnl_mirred_set_ifindex(action.get(), filter.target);
  rtnl_u32_add_action(to, action.get());
}

// Returns the nested attribute that is reached from `from` by following the attribute types in
// `path`, or null if there is none.
const nlattr* nested_attribute(const nlattr* from, std::initializer_list<int> path) {
  for (const int type : path) {
    if (from == nullptr) break;
    from = nla_find(static_cast<const nlattr*>(nla_data(from)), nla_len(from), type);
  }
  return from;
}

// Changes the action in a message that libnl has built, so that the target link receives the
// packet. libnl itself can only build a redirect that sends the packet.
void redirect_to_receiver(nl_msg* message) {
  const nlattr* const options = nlmsg_find_attr(nlmsg_hdr(message), sizeof(tcmsg), TCA_OPTIONS);
  const nlattr* const action =
      nested_attribute(options, {TCA_U32_ACT, 1, TCA_ACT_OPTIONS, TCA_MIRRED_PARMS});
  CHECK(action != nullptr);
  static_cast<tc_mirred*>(nla_data(action))->eaction = TCA_INGRESS_REDIR;
}

// Parses a filter from `message`. Returns nothing if the message describes a table or a filter that
// is not u32. It reads the raw attributes, because libnl's objects do not expose the target of a
// jump.
std::optional<Filter> filter_in(nl_msg* message) {
  nlmsghdr* const head = nlmsg_hdr(message);
  const auto& about = *static_cast<const tcmsg*>(nlmsg_data(head));
  const nlattr* const kind = nlmsg_find_attr(head, sizeof about, TCA_KIND);
  const nlattr* const options = nlmsg_find_attr(head, sizeof about, TCA_OPTIONS);
  const nlattr* const keys = nested_attribute(options, {TCA_U32_SEL});
  if (kind == nullptr || nla_strcmp(kind, "u32") != 0 || keys == nullptr) return std::nullopt;

  const std::uint32_t id = TC_U32_USERHTID(about.tcm_handle);
  const FilterTable table{static_cast<std::uint16_t>(about.tcm_info >> 16U),
                          Protocol{ntohs(static_cast<std::uint16_t>(about.tcm_info))},
                          id < kRootIdMin ? id : 0};
  const auto& selector = *static_cast<const tc_u32_sel*>(nla_data(keys));
  Filter filter{.place = {table, TC_U32_HASH(about.tcm_handle), TC_U32_NODE(about.tcm_handle)},
                .bucket = {selector.hoff, ntohl(selector.hmask)}};
  for (unsigned i = 0; i < selector.nkeys; ++i) {
    const tc_u32_key& key = selector.keys[i];
    if (key.mask != 0) filter.keys.push_back({{key.off, ntohl(key.mask)}, ntohl(key.val)});
  }
  if (const nlattr* const jump = nested_attribute(options, {TCA_U32_LINK})) {
    filter.action = Filter::Action::Jump;
    filter.target = static_cast<int>(nla_get_u32(jump) >> kTableShift);
  }
  const nlattr* const action =
      nested_attribute(options, {TCA_U32_ACT, 1, TCA_ACT_OPTIONS, TCA_MIRRED_PARMS});
  if (action != nullptr && nla_len(action) == sizeof(tc_mirred)) {
    const auto& mirred = *static_cast<const tc_mirred*>(nla_data(action));
    const bool mirror = mirred.eaction == TCA_EGRESS_MIRROR;
    filter.action = mirror ? Filter::Action::Mirror : Filter::Action::Redirect;
    if (mirred.eaction == TCA_INGRESS_REDIR) filter.action = Filter::Action::Receive;
    filter.target = static_cast<int>(mirred.ifindex);
  }
  return filter;
}

}  // namespace

Result<void> add_table(Socket& socket, const Link& link, const FilterTable& table,
                       std::uint32_t buckets) {
  const FilterPlace place{.table = table, .node = 0};
  const auto classifier = new_u32(link, place);
  rtnl_u32_set_divisor(classifier.get(), buckets);
  return socket.send({.what = "add " + place_text(place) + " to " + link.name,
                      .build = addition_of(classifier),
                      .ignored_errors = {EEXIST}});
}

Result<void> add_filter(Socket& socket, const Link& link, const Filter& filter) {
  const FilterPlace& place = filter.place;
  const auto classifier = new_u32(link, place);
  if (place.table.id != 0) rtnl_u32_set_hashtable(classifier.get(), handle_of(place) - place.node);
  // The kernel requires at least one key, so add a key that matches everything.
  if (filter.keys.empty()) rtnl_u32_add_key(classifier.get(), 0, 0, 0, 0);
  for (const Filter::Key& key : filter.keys) {
    rtnl_u32_add_key(classifier.get(), htonl(key.value), htonl(key.bits.mask), key.bits.offset, 0);
  }
  write_action(filter, classifier.get());
  const auto build = [&](nl_msg** to) {
    const int error = addition_of(classifier)(to);
    if (error == 0 && filter.action == Filter::Action::Receive) redirect_to_receiver(*to);
    return error;
  };
  return socket.send({.what = "add " + place_text(place) + " to " + link.name, .build = build});
}

Result<void> remove_filter(Socket& socket, const Link& link, const FilterPlace& place) {
  const auto header = header_of(socket, link, place);
  TRY(header);
  return socket.send({.what = "remove " + place_text(place) + " from " + link.name,
                      .build = query(RTM_DELTFILTER, 0, *header),
                      .ignored_errors = {ENOENT}});
}

Result<std::optional<Filter>> find_filter(Socket& socket, const Link& link,
                                          const FilterPlace& place) {
  const auto header = header_of(socket, link, place);
  TRY(header);
  std::optional<Filter> found;
  return socket
      .send({.what = "find " + place_text(place) + " on " + link.name,
             .build = query(RTM_GETTFILTER, 0, *header),
             .read = [&](nl_msg* message) { found = filter_in(message); },
             .ignored_errors = {ENOENT,
                                EINVAL}})  // EINVAL means that the link has no filters at all.
      .transform([&] { return std::move(found); });
}

Result<std::vector<Filter>> filters(Socket& socket, const Link& link) {
  std::vector<Filter> all;
  const auto add = [&](nl_msg* message) {
    if (auto filter = filter_in(message)) all.push_back(*std::move(filter));
  };
  const tcmsg wanted{.tcm_ifindex = link.index, .tcm_parent = kReceived};
  return socket
      .send({.what = "list filters of " + link.name,
             .build = query(RTM_GETTFILTER, NLM_F_DUMP, wanted),
             .read = add})
      .transform([&] { return std::move(all); });
}

}  // namespace meseta::netlink
