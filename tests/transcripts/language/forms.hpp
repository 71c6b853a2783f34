// form() is the function that prints messages, records and values for a transcript. Ids have names.
//
//     offers{o1 a1 cpus:4;mem:1024, o2 a2 cpus:8;mem:1024}
//     update_forward{f1.t1 a1 RUNNING u1 source=EXECUTOR}
//
// Absent fields are omitted. Messages without a form() of their own are printed as in the engine.
#pragma once

#include <string>
#include <vector>

#include "engine/event/body.hpp"
#include "engine/event/info.hpp"
#include "engine/event/outbox.hpp"
#include "engine/event/records.hpp"
#include "tests/transcripts/language/names.hpp"

namespace meseta::transcript {

std::string form(const Body& body, Names& names);
std::string form(const Record& record, Names& names);
// Does not print alarms, as each component has its own kinds.
std::string form(const Want& want, Names& names);

std::string form(const Offer& offer, Names& names);
std::string form(const InverseOffer& offer, Names& names);
std::string form(const DrainTerms& terms);       // Begins with a space unless it is empty.
std::string form(const Supervision& terms);      // Begins with a space unless it is empty.
std::string form(const StatusDetails& details);  // Begins with a space unless it is empty.
std::string form(CheckKind kind);                // `http`.
std::string form(const Machine& machine);        // `h1`, `h1/10.0.0.1`, `/10.0.0.1`.
std::string form(const Unavailability& unavailability);
std::string form(const TaskInfo& task, FrameworkId framework, Names& names);
std::string form(const StatusUpdate& status, Names& names);
std::string form(const OperationStatus& status, Names& names);

// `RUNNING`, `INVALID_OFFERS`, `MASTER`.
std::string form(TaskState state);
std::string form(StatusReason reason);
std::string form(StatusSource source);

// `cpus:1;mem:64`, or `nothing`.
std::string amount(const Resources& resources);
std::string amount(const Quantities& quantities);

// `f1.t1`.
std::string task_id(FrameworkId framework, const Text& task, Names& names);

// The text as one word, in quotes if necessary.
std::string word(const Text& text);
std::string join(const std::vector<std::string>& words, const char* between);
std::string join(const std::vector<Text>& texts, const char* between);

}  // namespace meseta::transcript
