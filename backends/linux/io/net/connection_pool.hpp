// ConnectionPool limits what the connections of a server use together: how many there are, and how
// many bytes of unfinished requests they hold.
//
// An idle connection has no timeout: a client that uses it again would lose its call. If there are
// too many connections, the server closes the one that has been idle for the longest time.
// Connections on which it has accepted a call are closed only when there are no others, because
// their clients have authenticated. One that is kept is never closed.
//
// Streams and upgraded connections last, and could take all places. So there are always some spare
// places besides them, also above the limit, and the newest idle connections keep a part of these.
//
// A session is the connection of an agent or a framework, and an observer is a stream of events.
// With a limit of 800 there are 100 spare connections. Then sessions and observers together can
// have 900, of which at most 800 are sessions.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>

namespace meseta {

class ConnectionPool {
 public:
  // `closed` is called for each connection that it closes.
  explicit ConnectionPool(
      std::size_t connections_max, std::function<void()> closed = [] {});

  // Counts a connection until the result is destroyed.
  [[nodiscard]] static std::shared_ptr<void> count(const std::shared_ptr<ConnectionPool>& pool);
  // Counts a connection as lasting, too, once it has become a stream or was upgraded.
  [[nodiscard]] static std::shared_ptr<void> count_lasting(
      const std::shared_ptr<ConnectionPool>& pool);

  [[nodiscard]] std::size_t connections() const { return connections_; }
  // `observers` of the lasting connections are no sessions. `replaces`: the new one ends another.
  [[nodiscard]] bool has_room_for_session(std::size_t observers, bool replaces) const;
  // `coming`: so many others have been admitted, but do not last yet.
  [[nodiscard]] bool has_room_for_observer(std::size_t coming) const;

  // A connection's entry in the list of idle connections.
  class Place {
   public:
    // `close` must not destroy the place.
    Place(ConnectionPool& pool, std::function<void()> close);
    ~Place() { leave(); }
    Place(const Place&) = delete;
    Place& operator=(const Place&) = delete;

    void wait();                           // The connection is idle. It may be closed at once.
    void leave();                          // The connection is busy.
    void set_useful() { useful_ = true; }  // A call was accepted on it.
    void keep();                           // Until release() is called as often.
    void release();
    [[nodiscard]] bool kept() const { return keepers_ > 0; }

   private:
    friend class ConnectionPool;
    void enter();

    ConnectionPool& pool_;
    std::function<void()> close_;
    std::list<Place*> self_{this};
    std::list<Place*>::iterator at_ = self_.begin();
    std::list<Place*>* in_ = &self_;  // The list that has the element: this one or the pool's.
    bool useful_ = false;
    std::size_t keepers_ = 0;
  };

 private:
  void make_room();

  std::size_t connections_max_;
  std::size_t spare_;
  std::function<void()> closed_;
  std::size_t connections_ = 0;
  std::size_t lasting_ = 0;
  std::list<Place*> others_;  // The longest idle first.
  std::list<Place*> useful_;
  std::list<Place*> kept_;
};

// Bytes that several holders share, up to a limit.
class ByteBudget {
 public:
  explicit ByteBudget(std::size_t max) : left_(max) {}

  // What one holder has.
  class Share {
   public:
    Share() = default;
    ~Share() { drop(); }
    Share(const Share&) = delete;
    Share& operator=(const Share&) = delete;

    // Changes it to `bytes` of this budget. False if there are not so many left.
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
