// RequestParser turns the bytes of one request into an HttpRequest.
//
// Boost.Beast checks the syntax, but its message class is not used. That class would copy each
// header once more. It would also allocate the whole announced length of a body at once, and no
// limit would count that memory.
#pragma once

#include <boost/beast/http/basic_parser.hpp>
#include <cstddef>
#include <cstdint>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

class RequestParser final : public boost::beast::http::basic_parser<true> {
 public:
  // Returns the request as far as it has been parsed. HTTP trailers are omitted.
  [[nodiscard]] HttpRequest& request() { return request_; }
  [[nodiscard]] const HttpRequest& request() const { return request_; }
  // Returns true if the client supports chunked encoding and interim responses, which HTTP/1.0
  // lacks.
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
