// Scopes: what a client may do.
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

namespace settled {

/// What a client may do. Each route of the API names the scope that it needs.
enum class Scope : std::uint8_t {
  open,  // needs no key
  settlements_read,
  settlements_write,
  accounts_read,
  events_read,
  windows_read,
  transfers_read,  // between wallets
  transfers_write,
  // The others are for clients of the house. A participant's people can have two of them: see `for_teams`.
  accounts_write,
  operations_read,   // breaks, holds, unknown outcomes, nettings, jobs, health
  operations_write,  // proposals, notes, nettings, jobs
  approve,           // as the second person
  settings_read,     // banks, records
  settings_write,    // banks, windows, calendars, records
  clients_write,     // participants, clients and their keys
  // Parts of wider scopes, for the roles of the trade.
  payroll_write,         // of transfers_write: files of payments
  reconciliation_write,  // of operations_write: statements, matches, breaks
  compliance_write,      // of operations_write: held payments, recalls
  treasury_write,        // of operations_write: treasury transfers
};
inline constexpr std::size_t scope_count = static_cast<std::size_t>(Scope::treasury_write) + 1;
/// "settlements:read".
std::string_view to_string(Scope scope);
/// Any scope but `open`.
std::optional<Scope> scope_from(std::string_view text);
/// Can a client of another participant have it?
constexpr bool for_participants(Scope scope) { return scope <= Scope::transfers_write; }
/// A person of a participant can have it, for what is that participant's own (domain/access/team.hpp).
constexpr bool for_teams(Scope scope) { return scope == Scope::approve || scope == Scope::clients_write; }

class Scopes {
 public:
  constexpr void add(Scope scope) { bits_ |= 1U << static_cast<unsigned>(scope); }
  constexpr void keep_only(Scopes other) { bits_ &= other.bits_; }
  constexpr bool has(Scope scope) const { return (bits_ >> static_cast<unsigned>(scope) & 1U) != 0; }
  constexpr bool within(Scopes other) const { return (bits_ & ~other.bits_) == 0; }

 private:
  std::uint32_t bits_ = 1;  // `open`
};

}  // namespace settled
