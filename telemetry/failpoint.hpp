// Failpoints: named places in the code where a test can kill, stop or delay the process, or throw an
// exception. So tests can try every moment of a settlement's life, and not only those that chance finds. The
// variable FAILPOINT switches them on, in development only. A failpoint that is off costs one relaxed load.
//
//   FAILPOINT=NAME:ACTION[@N][*M][~OBLIGATION][,NAME:ACTION…]
//   ACTION: kill, throw, stop, delay[=MS], sqlstate=CODE
//
// `@N` acts only the Nth time, `*M` only the first M times. `~OBLIGATION` acts only for the order with this
// obligation, at places that know their order. `sqlstate` is for places inside a transaction: the server
// raises this error there. A code of class 08 cuts the connection.
#pragma once
#include <atomic>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>

namespace settled {

/// The action `throw` throws this.
struct FailpointThrown : std::runtime_error {
  using std::runtime_error::runtime_error;
};
/// The action `sqlstate` throws this. The place catches it and raises the error at the server.
struct FailpointSqlState : FailpointThrown {
  FailpointSqlState(const std::string& what, std::string sqlstate)
      : FailpointThrown(what), code(std::move(sqlstate)) {}
  std::string code;
};

struct FailpointPlace {
  std::string_view name;
  std::string_view where;  // one line
  bool of_order = false;   // knows its order, so that ~OBLIGATION works here
};
/// In the order of a settlement's life, then those of statements and of files. A name that ends in _k stands
/// for one place per number.
std::span<const FailpointPlace> failpoints();

/// Returns what is wrong with the text of FAILPOINT, or an empty text.
std::string failpoint_problem(std::string_view text);
/// Must be called once, before the first thread starts. REQUIRES: failpoint_problem(text) is empty.
void arm_failpoints(std::string_view text);

inline std::atomic<bool> failpoints_armed{false};
void failpoint_reached(std::string_view name, int number, std::string_view obligation = {});

inline void failpoint(std::string_view name, int number = 0) {
  if (failpoints_armed.load(std::memory_order_relaxed)) [[unlikely]]
    failpoint_reached(name, number);
}
inline void failpoint_of(std::string_view name, std::string_view obligation) {
  if (failpoints_armed.load(std::memory_order_relaxed)) [[unlikely]]
    failpoint_reached(name, 0, obligation);
}
/// For places that must not throw: returns true in place of an exception.
inline bool failpoint_fails(std::string_view name) {
  try {
    failpoint(name);
  } catch (const FailpointThrown&) {
    return true;
  }
  return false;
}

}  // namespace settled
