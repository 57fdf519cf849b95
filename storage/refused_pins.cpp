#include "storage/refused_pins.hpp"

#include "security/hmac.hpp"
#include "storage/pg/pg_connect.hpp"

#include <pqxx/pqxx>

namespace settled {

std::string digest_of_pin(const std::string& secret_key, const std::string& token, const std::string& pin) {
  return hmac_sha256_hex(secret_key, "pin\n" + token + '\n' + pin);
}

bool try_pin_once(const DatabaseUrl& url, const std::string& digest, const std::function<bool()>& log_in) {
  const auto db = pg_connect(url);
  pqxx::nontransaction session(*db);
  session.exec1("select pg_advisory_lock('refused_pins'::regclass::bigint)");
  if (!session.exec_params("select from refused_pins where digest = $1", digest).empty()) return false;
  if (log_in()) return true;
  session.exec_params0("insert into refused_pins (digest) values ($1)", digest);
  return false;
}

}  // namespace settled
