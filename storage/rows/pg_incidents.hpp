// Incidents in the database, and the sums of the payments that they are about.
#pragma once
#include "messages/bank_watch.hpp"

#include <pqxx/pqxx>

#include <vector>

namespace settled {

void write_incident(pqxx::transaction_base& tx, const Incident& incident);
std::vector<Incident> read_open_incidents(pqxx::transaction_base& tx);
IncidentPage read_incidents(pqxx::transaction_base& tx, const ListIncidents& question);
MoneyAtBanks read_money_at_banks(pqxx::transaction_base& tx);

}  // namespace settled
