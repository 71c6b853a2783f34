// What does the authorization of a launch cost, by the number of ACLs on run_tasks?
//
// `each`: every principal has one ACL with four users. `one`: one principal has all ACLs. In half
// of the queries the user is in one of the principal's ACLs, in the other half in none.
//
//     permits     Authorizer::permits, which checks all ACLs of the action
//     approver    creation of an Approver, once for a subscription
//     approved    Approver::permits, for each task
//
// Fails if a query allocates memory, or if an answer is wrong.
#include "engine/authorizer/authorizer.hpp"

#include <cstdlib>
#include <new>
#include <string>
#include <vector>

#include "bench/parts.hpp"
#include "engine/base/check.hpp"
#include "engine/base/digest.hpp"

namespace {

std::uint64_t taken = 0;  // The number of allocations.

}  // namespace

// If one of these were inlined, GCC would compare malloc() or free() with the other operator and
// report a mismatch.
[[gnu::noinline]] void* operator new(std::size_t size) {
  ++taken;
  void* const memory = std::malloc(size);
  CHECK(memory != nullptr);
  return memory;
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

namespace meseta::bench {
namespace {

constexpr std::size_t kUsers = 4;  // In each ACL.
constexpr std::size_t kQuestions = 1024;

Text named(const char* what, std::size_t i) { return Text(what + std::to_string(i)); }

Acls acls_on_run_tasks(std::size_t count, bool one_principal) {
  Acls acls;
  for (std::size_t i = 0; i < count; ++i) {
    Acl& acl = acls.list.emplace_back();
    acl.action = Action::RunTasks;
    acl.principals.values.push_back(named("framework-", one_principal ? 0 : i));
    for (std::size_t user = 0; user < kUsers; ++user) {
      acl.objects.values.push_back(named("user-", i * kUsers + user));
    }
  }
  acls.permissive = false;
  return acls;
}

struct Question {
  Subject subject;
  Object object;
};

std::vector<Question> questions(std::size_t acls, bool one_principal) {
  std::vector<Question> list;
  for (std::size_t i = 0; i < kQuestions; ++i) {
    const std::size_t acl = (i * 2654435761U) % acls;
    Question& question = list.emplace_back();
    question.subject.principal = named("framework-", one_principal ? 0 : acl);
    question.object.value = i % 2 == 0 ? named("user-", acl * kUsers) : named("stranger-", i);
  }
  return list;
}

// An authorizer and its questions. Those with even numbers are to be permitted.
struct Examination {
  Examination(const benchmark::State& state, bool one_principal)
      : asked(questions(state.range(0), one_principal)) {
    CHECK(authorizer.set(acls_on_run_tasks(state.range(0), one_principal)));
  }

  [[nodiscard]] Approver approver(std::size_t i) const {
    return authorizer.approver(asked[i].subject, Action::RunTasks);
  }

  Authorizer authorizer;
  std::vector<Question> asked;
};

template <class Answer>
void check_answers(benchmark::State& state, Answer answer) {
  Digest digest;
  const std::uint64_t taken_before = taken;
  for (std::size_t i = 0; i < kQuestions; ++i) {
    const bool permitted = answer(i);
    CHECK(permitted == (i % 2 == 0));
    digest.fold(permitted ? 1 : 0);
  }
  CHECK(taken == taken_before);
  state.SetLabel(digest.hex());
  state.SetItemsProcessed(state.iterations());
  state.SetComplexityN(state.range(0));
}

template <class Answer>
void measure_answers(benchmark::State& state, Answer answer) {
  for (std::size_t i = 0; state.KeepRunning(); ++i) CHECK(answer(i % kQuestions) == (i % 2 == 0));
  check_answers(state, answer);
}

void ask_authorizer(benchmark::State& state, bool one_principal) {
  const Examination exam(state, one_principal);
  measure_answers(state, [&](std::size_t i) {
    return exam.authorizer.permits(exam.asked[i].subject, Action::RunTasks, exam.asked[i].object);
  });
}

std::vector<Approver> approvers_of(const Examination& exam) {
  std::vector<Approver> approvers;
  approvers.reserve(kQuestions);
  for (std::size_t i = 0; i < kQuestions; ++i) approvers.push_back(exam.approver(i));
  return approvers;
}

void make_approvers(benchmark::State& state, bool one_principal) {
  const Examination exam(state, one_principal);
  std::vector<Approver> approvers = approvers_of(exam);
  for (std::size_t i = 0; state.KeepRunning(); i = (i + 1) % kQuestions) {
    approvers[i] = exam.approver(i);
  }
  check_answers(state, [&](std::size_t i) { return approvers[i].permits(exam.asked[i].object); });
}

void ask_approvers(benchmark::State& state, bool one_principal) {
  const Examination exam(state, one_principal);
  const std::vector<Approver> approvers = approvers_of(exam);
  measure_answers(state, [&](std::size_t i) { return approvers[i].permits(exam.asked[i].object); });
}

void register_all(const Selection& selection) {
  for (const bool one_principal : {false, true}) {
    const auto add = [&](const std::string& name, auto function) {
      auto* const family =
          selection.add(name + (one_principal ? "/one" : "/each"), function, one_principal);
      family->Complexity();
      if (selection.tiny) family->Iterations(kQuestions);
    };
    add("permits", ask_authorizer);
    add("approver", make_approvers);
    add("approved", ask_approvers);
  }
}

}  // namespace
}  // namespace meseta::bench

int main(int count, char** arguments) {
  // 13,000 is close to the largest number of ACLs that is allowed with so many values.
  return meseta::bench::run_part(
      count, arguments,
      {.of = "acls", .tiny = {1, 100}, .usual = {1, 10, 1000, 13'000}, .max = 13'000},
      meseta::bench::register_all);
}
