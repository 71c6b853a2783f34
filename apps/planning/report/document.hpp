// A document is one HTML file with the scripts and styles of apps/web/report and the data that they
// show. Its policy lets only these run, and forbids every request.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace meseta {

// What tools/cmake/MesetaBundle.cmake writes, and the icon.
const std::map<std::string_view, std::string_view>& report_files();

namespace planning {

enum class TimeCharts : std::uint8_t { No, Yes };  // They need dygraphs.

// `data` is page JSON, for apps/web/report/main.js.
std::string html_document(std::string_view data, TimeCharts time_charts);

}  // namespace planning
}  // namespace meseta
