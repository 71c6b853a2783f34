// A module in C++ that decides as `drf` does.
#include "modules/module.hpp"

namespace meseta::bench {
namespace {

class ByShare final : public AllocationPolicy {
 public:
  [[nodiscard]] Decisions decisions() const override { return {.rank_client = true}; }
  Result<Rank> rank_client(const PolicyClient& client) override { return Rank{{client.share}}; }
};

Result<std::unique_ptr<AllocationPolicy>> create(const ModuleParameters& /*parameters*/) {
  return std::make_unique<ByShare>();
}

}  // namespace

MESETA_MODULE(by_share, AllocationPolicy, create, .author = "Meseta",
              .description = "The smallest dominant share comes first.");

}  // namespace meseta::bench
