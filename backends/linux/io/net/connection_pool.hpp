// ConnectionPool limits the number of connections of a server. ByteBudget limits the bytes of
// incomplete requests that these connections hold in total.
//
// An idle connection has no timeout, because a client that reused it just as it was closed would
// lose its call. Instead, when there are too many connections, the server closes the connection
// that has been idle the longest. Connections on which a call was accepted are closed last, because
// their clients have authenticated. A connection that is marked with pin() is never closed.
//
// Streams and upgraded connections are called lasting connections. They stay open and could use up
// the whole limit. So the pool always allows some spare connections in addition to them, even above
// the limit. A quarter of the spare connections is reserved for the newest idle connections.
//
// A lasting connection is either a session (the connection of an agent or a framework) or an
// observer (a stream of events). For example, a limit of 800 gives 100 spare connections. Sessions
// and observers together can then have 900 connections, of which at most 800 are sessions.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>

namespace meseta {

class ConnectionPool {
 public:
  // `closed` is called each time the pool closes a connection to stay within the limit.
  explicit ConnectionPool(
      std::size_t connections_max, std::function<void()> closed = [] {});

  // Counts one connection in `pool` until the returned handle is destroyed.
  [[nodiscard]] static std::shared_ptr<void> count(const std::shared_ptr<ConnectionPool>& pool);
  // Additionally counts one connection as lasting until the returned handle is destroyed. Call it
  // when the connection becomes a stream or is upgraded.
  [[nodiscard]] static std::shared_ptr<void> count_long_lived(
      const std::shared_ptr<ConnectionPool>& pool);

  [[nodiscard]] std::size_t connections() const { return connections_; }
  // Returns true if one more session fits within the limit. `observers` is the number of lasting
  // connections that are observers and not sessions. `replaces` is true if the new session will end
  // an existing session, which allows a small excess.
  [[nodiscard]] bool has_room_for_session(std::size_t observers, bool replaces) const;
  // Returns true if one more observer fits within the limit. `coming` is the number of other
  // observers that have been admitted but are not yet counted as lasting connections.
  [[nodiscard]] bool has_room_for_observer(std::size_t coming) const;

  // A connection's entry in the list of idle connections.
  class IdleEntry {
   public:
    // The pool calls `close` to close the connection. `close` must not destroy this IdleEntry.
    IdleEntry(ConnectionPool& pool, std::function<void()> close);
    ~IdleEntry() { set_busy(); }
    IdleEntry(const IdleEntry&) = delete;
    IdleEntry& operator=(const IdleEntry&) = delete;

    void set_idle();  // Marks the connection as idle. The pool may close it immediately.
    void set_busy();  // Marks the connection as busy, so that the pool does not close it.
    // Records that a call was accepted on the connection, so that the pool prefers to close other
    // connections.
    void set_useful() { useful_ = true; }
    // Protects the connection from being closed by the pool, until each pin() has been matched by
    // an unpin().
    void pin();
    void unpin();
    [[nodiscard]] bool is_pinned() const { return pins_ > 0; }

   private:
    friend class ConnectionPool;
    void enter();

    ConnectionPool& pool_;
    std::function<void()> close_;
    std::list<IdleEntry*> self_{this};
    std::list<IdleEntry*>::iterator position_ = self_.begin();
    // The list that currently holds this IdleEntry: `self_` while the connection is busy, and one
    // of the pool's lists while it is idle.
    std::list<IdleEntry*>* list_ = &self_;
    bool useful_ = false;
    std::size_t pins_ = 0;
  };

 private:
  void make_room();

  std::size_t connections_max_;
  std::size_t spare_;
  std::function<void()> closed_;
  std::size_t connections_ = 0;
  std::size_t long_lived_ = 0;
  // The idle connections that are neither useful nor kept. In each of the three lists, the
  // connection that has been idle the longest is first.
  std::list<IdleEntry*> others_;
  std::list<IdleEntry*> useful_;
  std::list<IdleEntry*> pinned_;
};

// A ByteBudget is a limited number of bytes that several holders share.
class ByteBudget {
 public:
  explicit ByteBudget(std::size_t max) : left_(max) {}

  // The bytes that one holder has taken from a budget. The destructor returns them.
  class Share {
   public:
    Share() = default;
    ~Share() { drop(); }
    Share(const Share&) = delete;
    Share& operator=(const Share&) = delete;

    // Changes this share to `bytes` bytes of `budget`. Returns false if the budget does not have
    // enough bytes left.
    [[nodiscard]] bool set(ByteBudget& budget, std::size_t bytes);
    void drop();

   private:
    ByteBudget* budget_ = nullptr;
    std::size_t bytes_ = 0;
  };

 private:
  std::size_t left_;
};

}  // namespace meseta
