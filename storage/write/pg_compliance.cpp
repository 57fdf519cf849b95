#include "storage/write/pg_compliance.hpp"

#include "domain/compliance/compliance_records.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"

namespace settled {
namespace {
std::vector<std::string> former_names_from(const std::string& json) {
  std::vector<std::string> all;
  for (auto list = json_value_from(json); JsonValue & name : list.value().below)
    all.push_back(std::move(name.text));
  return all;
}

void write_customer(pqxx::transaction_base& tx, const Customer& customer) {
  const auto id = to_string(customer.id.uuid);
  tx.exec_params0("insert into customers values ($1, nullif($2, ''), $3, nullif($4, '')::date, $5, " +
                      time_param(6) +
                      ", $7) on conflict (id) do update set reference = excluded.reference, name = "
                      "excluded.name, birth_date "
                      "= excluded.birth_date, tier = excluded.tier, changed_at = excluded.changed_at, "
                      "former_names = excluded.former_names",
                  id, customer.reference, customer.name, customer.born ? to_string(*customer.born) : "",
                  customer.tier, customer.changed_at, json_strings(customer.former_names));
  PgArray ids(PgArray::Of::uuid);
  for (const AccountId wallet : customer.wallets) ids.uuid(wallet.uuid);
  const pqxx::binarystring wallets(ids.bytes());
  tx.exec_params0("delete from customer_wallets where customer_id = $1", id);
  tx.exec_params0("insert into customer_wallets select unnest($2::uuid[]), $1", id, wallets);
  if (!customer.is_anonymous()) return;
  tx.exec_params0(
      "delete from payees where account = any($1::uuid[]) or payee = any(array(select '+' || msisdn from "
      "accounts where id = any($1::uuid[])))",
      wallets);
  tx.exec_params0("update accounts set name = '', msisdn = null where id = any($1::uuid[])", wallets);
}
}  // namespace

void read_compliance(pqxx::transaction_base& tx, pg_conn* session, LedgerSnapshot& snapshot) {
  const auto text = [](PgText value) { return std::string(value.value_or("")); };
  const auto number = [&](PgText value) { return std::stoll(text(value)); };
  const auto uuid = [](PgText value) { return uuid_from(value.value()).value(); };
  for (const auto& digest : list_contents_in_use(snapshot.records))
    for (const auto& row : tx.exec_params("select entries from screening_contents where sha256 = $1", digest))
      snapshot.list_contents[digest] = row[0].c_str();
  copy_out(session,
           "select id, turnover_day, sent_in_day, sent_in_month, received_in_month from accounts where "
           "turnover_day is not null",
           [&](std::span<const PgText> row) {
             snapshot.accounts.set_turnover({uuid(row[0])}, {date_from(text(row[1])).value(), number(row[2]),
                                                             number(row[3]), number(row[4])});
           });
  auto& customers = snapshot.customers;
  copy_out(session,
           "select id, reference, name, birth_date, tier, changed_at, account_id, former_names from "
           "customers left join "
           "customer_wallets on customer_id = id order by id, account_id",
           [&](std::span<const PgText> row) {
             if (const CustomerId id{uuid(row[0])}; customers.empty() || customers.back().id != id)
               customers.push_back({id,
                                    text(row[1]),
                                    text(row[2]),
                                    date_from(text(row[3])),
                                    static_cast<std::int16_t>(number(row[4])),
                                    {},
                                    micros_from(text(row[5])),
                                    former_names_from(text(row[7]))});
             if (row[6]) customers.back().wallets.push_back({uuid(row[6])});
           });
}

void write_compliance(pqxx::transaction_base& tx, const LedgerBatch& batch) {
  for (const auto& [digest, entries] : batch.list_contents)
    tx.exec_params0("insert into screening_contents values ($1, $2) on conflict do nothing", digest,
                    *entries);
  for (const Customer& customer : batch.customers) write_customer(tx, customer);
}

}  // namespace settled
