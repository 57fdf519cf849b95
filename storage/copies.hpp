// How many copies a commit has when PostgreSQL acknowledges it, as far as SQL can see.
#pragma once
#include <cstdint>

namespace pqxx {
class transaction_base;
}

namespace settled {

enum class Copies : std::uint8_t {
  one,              // Commits wait for no standby. A provider may still copy the disk.
  standby_missing,  // Commits wait for a standby, and none confirms them.
  two,
};

/// Throws what libpqxx throws.
Copies read_copies(pqxx::transaction_base& tx);

}  // namespace settled
