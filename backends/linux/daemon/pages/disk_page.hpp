// DiskPage is a function that produces a page by reading the disk, and therefore runs on a
// background thread.
#pragma once

#include <functional>
#include <variant>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// A DiskPage is called once, on any thread, and possibly after the daemon has been destroyed. So it
// must own everything that it needs. It may read objects of the engine but not change them, and it
// must be destroyed on the engine's thread.
using DiskPage = std::function<HttpResponse()>;

// A page whose data must first be requested asynchronously, such as the resource usage of
// containers. It is called on the reactor's thread. When the data have arrived, it calls its
// argument on that same thread with a DiskPage that does the rest of the work.
using PendingPage = std::function<void(std::function<void(DiskPage)>)>;

using AnyPage = std::variant<HttpResponse, DiskPage, PendingPage>;

}  // namespace meseta
