// DiskPage is a page that reads the disk, so it is made in the background.
#pragma once

#include <functional>
#include <variant>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// Called once, in any thread, perhaps after the end of the daemon: it owns all it needs. It only
// reads objects of the engine, and is destroyed in the engine's thread.
using DiskPage = std::function<HttpResponse()>;

// A page whose data must be requested first, such as the usage of containers. It is called on the
// reactor's thread, and calls back there with the rest of the work.
using PendingPage = std::function<void(std::function<void(DiskPage)>)>;

using AnyPage = std::variant<HttpResponse, DiskPage, PendingPage>;

}  // namespace meseta
