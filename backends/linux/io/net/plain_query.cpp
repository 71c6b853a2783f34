#include "backends/linux/io/net/plain_query.hpp"

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <memory>

#include "backends/linux/io/net/socket.hpp"

namespace meseta {

std::string plain_query(const std::string& address, const std::string& question, Duration timeout) {
  constexpr std::size_t kAnswerBytesMax = 4'096;
  boost::asio::io_context io;
  const auto socket = std::make_shared<Socket>(Socket::Native(io.get_executor()), nullptr);
  std::string answer(kAnswerBytesMax, '\0');
  std::size_t received = 0;
  const auto was_read = [&](boost::system::error_code error, std::size_t size) {
    if (error == boost::asio::error::eof || !error) received = size;
    io.stop();
  };
  socket->expires_after(timeout);
  socket->connect(address, [&](const Result<void>& connected) {
    if (!connected) return io.stop();
    boost::asio::async_write(*socket, boost::asio::buffer(question), [](auto, std::size_t) {});
    boost::asio::async_read(*socket, boost::asio::buffer(answer), was_read);
  });
  io.run();
  answer.resize(received);
  return answer;
}

}  // namespace meseta
