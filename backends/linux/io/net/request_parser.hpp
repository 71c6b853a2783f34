// RequestParser turns the bytes of one request into an HttpRequest.
//
// Beast checks the syntax. Its own message is not used: that would copy each header once more, and
// take the memory for the announced length of a body at once, which no limit counts.
#pragma once

#include <boost/beast/http/basic_parser.hpp>
#include <cstddef>
#include <cstdint>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

class RequestParser final : public boost::beast::http::basic_parser<true> {
 public:
  // What has been parsed. Trailers are left out.
  [[nodiscard]] HttpRequest& request() { return request_; }
  [[nodiscard]] const HttpRequest& request() const { return request_; }
  // Whether the client knows chunks and interim responses, which HTTP/1.0 does not have.
  [[nodiscard]] bool speaks_http_1_1() const { return !request_.http_1_0; }

 private:
  using Error = boost::system::error_code;
  using View = boost::beast::string_view;

  void on_request_impl(boost::beast::http::verb, View method, View target, int version,
                       Error&) override;
  void on_field_impl(boost::beast::http::field, View name, View value, Error&) override;
  std::size_t on_body_impl(View body, Error&) override;
  std::size_t on_chunk_body_impl(std::uint64_t, View body, Error&) override;
  void on_response_impl(int, View, int, Error&) override {}
  void on_header_impl(Error&) override {}
  void on_body_init_impl(const boost::optional<std::uint64_t>&, Error&) override {}
  void on_chunk_header_impl(std::uint64_t, View, Error&) override {}
  void on_finish_impl(Error&) override {}

  HttpRequest request_;
};

}  // namespace meseta
