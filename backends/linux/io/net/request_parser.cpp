#include "backends/linux/io/net/request_parser.hpp"

namespace meseta {

namespace {

constexpr std::size_t kUsualHeaders = 8;

}  // namespace

void RequestParser::on_request_impl(boost::beast::http::verb, View method, View target, int version,
                                    Error&) {
  const std::size_t mark = target.find('?');
  request_.method = method;
  request_.path = target.substr(0, mark);
  if (mark != View::npos) request_.query = target.substr(mark + 1);
  request_.headers.reserve(kUsualHeaders);
  request_.http_1_0 = version < 11;
}

void RequestParser::on_field_impl(boost::beast::http::field, View name, View value, Error&) {
  if (!is_header_done()) request_.headers.emplace_back(name, value);
}

std::size_t RequestParser::on_body_impl(View body, Error&) {
  request_.body.append(body.data(), body.size());
  return body.size();
}

std::size_t RequestParser::on_chunk_body_impl(std::uint64_t, View body, Error& error) {
  return on_body_impl(body, error);
}

}  // namespace meseta
