#include "backends/linux/containers/netlink/socket.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "backends/linux/containers/netlink/libnl.hpp"

namespace meseta::netlink {

namespace {

// The size of the receive buffer. The kernel fills at most 32 KiB at a time.
constexpr std::size_t kAnswerBytesMax = 64U << 10U;

struct Answers {
  const Socket::Request& request;
  bool complete = false;
  int error = 0;
  std::string message;
};

int on_answer(nl_msg* message, void* to) {
  const auto& read = static_cast<Answers*>(to)->request.read;
  if (read) read(message);
  return NL_OK;
}

// Handles an acknowledgement or the end of a dump. Both messages begin with an error code, which is
// usually 0.
int on_end(nl_msg* message, void* to) {
  Answers& answers = *static_cast<Answers*>(to);
  answers.complete = true;
  answers.error = -*static_cast<const int*>(nlmsg_data(nlmsg_hdr(message)));
  return NL_STOP;
}

int on_error(sockaddr_nl* /*kernel*/, nlmsgerr* error, void* to) {
  Answers& answers = *static_cast<Answers*>(to);
  answers.complete = true;
  answers.error = -error->error;
  nlmsghdr* const head = reinterpret_cast<nlmsghdr*>(error) - 1;
  if ((head->nlmsg_flags & NLM_F_ACK_TLVS) == 0) return NL_SKIP;
  if (const nlattr* const text = nlmsg_find_attr(head, sizeof *error, NLMSGERR_ATTR_MSG)) {
    answers.message = std::string(" (") + nla_get_string(text) + ")";
  }
  return NL_SKIP;
}

// Ignores the kernel's notice that a list changed while it was being read. That is normal, because
// other containers start and stop all the time.
int on_change(nl_msg* /*message*/, void* /*to*/) { return NL_OK; }

}  // namespace

Socket::Socket() : socket_(nl_socket_alloc(), nl_socket_free) { CHECK(socket_ != nullptr); }

Result<Socket> Socket::open(Family family) {
  Socket opened;
  nl_sock* const socket = opened.socket_.get();
  constexpr std::array kProtocols{NETLINK_ROUTE, NETLINK_SOCK_DIAG, NETLINK_NETFILTER};
  if (nl_connect(socket, kProtocols.at(static_cast<std::size_t>(family))) < 0) {
    return refuse(std::string("open a netlink socket: ") + strerror(errno));
  }
  nl_socket_set_msg_buf_size(socket, kAnswerBytesMax);
  const int on = 1;
  for (const int option : {NETLINK_EXT_ACK, NETLINK_CAP_ACK}) {
    setsockopt(nl_socket_get_fd(socket), SOL_NETLINK, option, &on, sizeof on);
  }
  return opened;
}

Result<void> Socket::send(const Request& request) {
  nl_msg* built = nullptr;
  int status = request.build(&built);
  const Owned<nl_msg> message(status < 0 ? nullptr : built);
  if (status >= 0) status = nl_send_auto(socket_.get(), message.get());

  Answers answers{request};
  const auto callbacks = own(nl_cb_alloc(NL_CB_DEFAULT));
  nl_cb_set(callbacks.get(), NL_CB_VALID, NL_CB_CUSTOM, on_answer, &answers);
  nl_cb_set(callbacks.get(), NL_CB_ACK, NL_CB_CUSTOM, on_end, &answers);
  nl_cb_set(callbacks.get(), NL_CB_FINISH, NL_CB_CUSTOM, on_end, &answers);
  nl_cb_set(callbacks.get(), NL_CB_DUMP_INTR, NL_CB_CUSTOM, on_change, nullptr);
  nl_cb_err(callbacks.get(), NL_CB_CUSTOM, on_error, &answers);
  while (status >= 0 && !answers.complete) status = nl_recvmsgs(socket_.get(), callbacks.get());

  if (status < 0) return refuse(request.what + ": " + nl_geterror(status));
  const auto& harmless = request.ignored_errors;
  if (answers.error == 0 || std::count(harmless.begin(), harmless.end(), answers.error) > 0) {
    return {};
  }
  return refuse(request.what + ": " + strerror(answers.error) + answers.message);
}

}  // namespace meseta::netlink
