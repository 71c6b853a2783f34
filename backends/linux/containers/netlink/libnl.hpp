// This file has helpers for using libnl, such as Owned<T>, a smart pointer to a libnl object. Only
// files in this folder include it.
#pragma once

#include <netlink/addr.h>
#include <netlink/errno.h>
#include <netlink/msg.h>
#include <netlink/netlink.h>
#include <netlink/object.h>

#include <functional>
#include <memory>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta::netlink {

struct Release {
  void operator()(nl_addr* address) const { nl_addr_put(address); }
  void operator()(nl_cb* callbacks) const { nl_cb_put(callbacks); }
  void operator()(nl_msg* message) const { nlmsg_free(message); }
  void operator()(void* object) const { nl_object_put(static_cast<nl_object*>(object)); }
};

template <class T>
using Owned = std::unique_ptr<T, Release>;

template <class T>
Owned<T> own(T* object) {
  CHECK(object != nullptr);  // libnl returns null only if it is out of memory.
  return Owned<T>(object);
}

// Returns a function for Request::build that builds a message with nothing but `header`.
template <class Header>
auto query(int type, int flags, Header header) {
  return [=](nl_msg** message) mutable {
    *message = own(nlmsg_alloc_simple(type, flags)).release();
    return nlmsg_append(*message, &header, sizeof header, NLMSG_ALIGNTO);
  };
}

// Returns a function for Request::read that parses each answer into a libnl object and passes the
// object to `use`.
template <class T>
auto each(std::function<void(T*)> use) {
  return [use = std::move(use)](nl_msg* message) mutable {
    const auto pass = [](nl_object* object, void* to) {
      (*static_cast<std::function<void(T*)>*>(to))(reinterpret_cast<T*>(object));
    };
    nl_msg_parse(message, pass, &use);
  };
}

}  // namespace meseta::netlink
