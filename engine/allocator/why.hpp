// This header provides deprecated names for the types in engine/allocator/offer_diagnosis.hpp, so
// that programs that use this path and these names still compile.
#pragma once

#include "engine/allocator/offer_diagnosis.hpp"  // IWYU pragma: export

namespace meseta {

using WhyNot [[deprecated("use OfferObstacle")]] = OfferObstacle;
using WhyObstacle [[deprecated("use ObstacleDetails")]] = ObstacleDetails;
using WhyBound [[deprecated("use RoleAmount")]] = RoleAmount;
using WhyClass [[deprecated("use SimilarAgents")]] = SimilarAgents;
using WhyReason [[deprecated("use ObstacleSummary")]] = ObstacleSummary;
using WhyClient [[deprecated("use ClientDiagnosis")]] = ClientDiagnosis;
using WhyQuestion [[deprecated("use OfferDiagnosisQuery")]] = OfferDiagnosisQuery;
using WhyAnswer [[deprecated("use OfferDiagnosis")]] = OfferDiagnosis;
using WhyNames [[deprecated("use DiagnosisNames")]] = DiagnosisNames;

}  // namespace meseta
