#include "storage/pg/spare_sessions.hpp"

#include "storage/pg/pg_ownership.hpp"

#include <pqxx/pqxx>

#include <exception>

namespace settled {

std::unique_ptr<PgConnection> SpareSessions::take(const DatabaseUrl& url) {
  const auto oldest = std::chrono::steady_clock::now() - age_max;
  const std::scoped_lock lock(mutex_);
  std::erase_if(sessions_, [&](const auto& one) {
    return one->outdated() || one->opened_at < oldest || one->url().owner != url.owner;
  });
  if (sessions_.empty()) return nullptr;
  auto newest = std::move(sessions_.back());
  sessions_.pop_back();
  return newest;
}

void SpareSessions::keep(std::unique_ptr<PgConnection> session) {
  const std::scoped_lock lock(mutex_);
  if (sessions_.size() < kept_max) sessions_.push_back(std::move(session));
}

void ReturnSession::operator()(PgConnection* session) const noexcept {
  std::unique_ptr<PgConnection> owned(session);
  const auto spares = to.lock();
  if (!spares || session->stands_back || std::uncaught_exceptions() > 0) return;
  try {
    session->expect_answers_within(usual_statement_max);
    // Prepared statements stay, because libpqxx remembers that it has made them.
    pqxx::nontransaction(*session).exec1(
        "close all; reset all; discard temp; select pg_advisory_unlock_all()");
    spares->keep(std::move(owned));
  } catch (const std::exception&) {
    return;  // The session is broken, and is closed.
  }
}

BorrowedSession pg_borrow(const DatabaseUrl& url, PgServer server) {
  const auto spares = server == PgServer::writable ? url.spares.lock() : nullptr;
  if (auto spare = spares ? spares->take(url) : nullptr) try {
      mark_session(*spare, url);
      set_usual_limits(*spare);
      return {spare.release(), {spares}};
    } catch (const pqxx::failure&) {
      spare.reset();  // The server has ended it meanwhile.
    }
  return {pg_connect(url, server).release(), {spares}};
}

}  // namespace settled
