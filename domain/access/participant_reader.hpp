// A participant as the reader of its own things, where no client asks.
#pragma once
#include "domain/access/access.hpp"

namespace settled {

/// It sees what each client of the participant sees, and has no scope. Nothing: there is no such participant.
std::optional<Client> reader_of(const Records& records, const std::string& participant, Micros now);
}  // namespace settled
