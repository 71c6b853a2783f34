#include "backends/linux/containers/netlink/queueing.hpp"

#include <netlink/route/class.h>
#include <netlink/route/qdisc.h>
#include <netlink/route/qdisc/fifo.h>
#include <netlink/route/qdisc/htb.h>

#include <cerrno>

#include "backends/linux/containers/netlink/libnl.hpp"

namespace meseta::netlink {

namespace {

constexpr Handle kIngressHandle = 0xffff'0000;
// The quantum of an `htb` class matters only if there are several classes. It is set anyway,
// because the kernel otherwise computes a value and warns about it.
constexpr std::uint32_t kQuantumBytes = 65'536;

void place(rtnl_tc* object, const Link& link, const Qdisc& at) {
  rtnl_tc_set_ifindex(object, link.index);
  rtnl_tc_set_parent(object, at.parent);
  rtnl_tc_set_handle(object, at.handle);
  rtnl_tc_set_kind(object, at.kind.c_str());
}

QdiscState state_of(rtnl_qdisc* from) {
  rtnl_tc* const object = TC_CAST(from);
  Qdisc qdisc{rtnl_tc_get_kind(object), rtnl_tc_get_parent(object), rtnl_tc_get_handle(object)};
  if (qdisc.kind == "htb") qdisc.default_class = rtnl_htb_get_defcls(from);
  if (qdisc.kind == "bfifo") qdisc.bytes_max = rtnl_qdisc_fifo_get_limit(from);
  return {.qdisc = qdisc,
          .bytes = rtnl_tc_get_stat(object, RTNL_TC_BYTES),
          .packets = rtnl_tc_get_stat(object, RTNL_TC_PACKETS),
          .drops = rtnl_tc_get_stat(object, RTNL_TC_DROPS),
          .overlimits = rtnl_tc_get_stat(object, RTNL_TC_OVERLIMITS),
          .requeues = rtnl_tc_get_stat(object, RTNL_TC_REQUEUES),
          .waiting_bytes = rtnl_tc_get_stat(object, RTNL_TC_BACKLOG),
          .waiting_packets = rtnl_tc_get_stat(object, RTNL_TC_QLEN)};
}

Result<void> write_qdisc(Socket& socket, const Link& link, const Qdisc& qdisc, int flag,
                         std::initializer_list<int> harmless) {
  const auto object = own(rtnl_qdisc_alloc());
  place(TC_CAST(object.get()), link, qdisc);
  if (qdisc.kind == "htb") rtnl_htb_set_defcls(object.get(), qdisc.default_class);
  if (qdisc.kind == "bfifo") rtnl_qdisc_fifo_set_limit(object.get(), qdisc.bytes_max);
  const auto build = [&](nl_msg** to) {
    return rtnl_qdisc_build_add_request(object.get(), NLM_F_CREATE | flag, to);
  };
  return socket.send({.what = "add qdisc " + qdisc.kind + " to " + link.name,
                      .build = build,
                      .ignored_errors = harmless});
}

}  // namespace

Result<std::optional<QdiscState>> find_qdisc(Socket& socket, const Link& link, Handle parent) {
  std::optional<QdiscState> found;
  const tcmsg wanted{.tcm_ifindex = link.index, .tcm_parent = parent};
  return socket
      .send({.what = "find qdisc of " + link.name,
             .build = query(RTM_GETQDISC, NLM_F_ECHO, wanted),
             // EINVAL means that the link has a built-in qdisc, which the kernel does not report.
             .read = each<rtnl_qdisc>([&](rtnl_qdisc* qdisc) { found = state_of(qdisc); }),
             .ignored_errors = {ENOENT, EINVAL}})
      .transform([&] { return std::move(found); });
}

Result<void> set_qdisc(Socket& socket, const Link& link, const Qdisc& qdisc) {
  return write_qdisc(socket, link, qdisc, NLM_F_REPLACE, {});
}

Result<void> remove_qdisc(Socket& socket, const Link& link, Handle parent) {
  return socket.send(
      {.what = "remove qdisc of " + link.name,
       .build = query(RTM_DELQDISC, 0, tcmsg{.tcm_ifindex = link.index, .tcm_parent = parent})});
}

Result<void> add_ingress(Socket& socket, const Link& link) {
  return write_qdisc(socket, link, {"ingress", kIngress, kIngressHandle}, NLM_F_EXCL, {EEXIST});
}

Result<std::optional<HtbClass>> find_class(Socket& socket, const Link& link, Handle handle) {
  std::optional<HtbClass> found;
  const auto look = [&](rtnl_class* one) {
    if (rtnl_tc_get_handle(TC_CAST(one)) != handle) return;
    if (std::string_view(rtnl_tc_get_kind(TC_CAST(one))) != "htb") return;
    found = {.handle = handle, .burst = rtnl_htb_get_rbuffer(one)};
    rtnl_htb_get_rate64(one, &found->rate);
  };
  return socket
      .send({.what = "list classes of " + link.name,
             .build = query(RTM_GETTCLASS, NLM_F_DUMP, tcmsg{.tcm_ifindex = link.index}),
             .read = each<rtnl_class>(look)})
      .transform([&] { return found; });
}

Result<void> set_class(Socket& socket, const Link& link, const HtbClass& wanted) {
  const auto object = own(rtnl_class_alloc());
  place(TC_CAST(object.get()), link, {"htb", TC_H_MAJ(wanted.handle), wanted.handle});
  rtnl_htb_set_rate64(object.get(), wanted.rate);
  rtnl_htb_set_ceil64(object.get(), wanted.rate);
  rtnl_htb_set_rbuffer(object.get(), wanted.burst);
  rtnl_htb_set_cbuffer(object.get(), wanted.burst);
  rtnl_htb_set_quantum(object.get(), kQuantumBytes);
  const auto build = [&](nl_msg** to) {
    return rtnl_class_build_add_request(object.get(), NLM_F_CREATE, to);
  };
  return socket.send({.what = "add class htb to " + link.name, .build = build});
}

}  // namespace meseta::netlink
