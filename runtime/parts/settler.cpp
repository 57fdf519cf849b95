// Merchants' settlements and nettings that run by themselves.
#include "actors/settler.hpp"

#include "runtime/parts/own_books.hpp"
#include "runtime/parts/parts.hpp"
#include "storage/books/pg_settler_reader.hpp"

namespace settled {
void start_settler(PartContext& context) {
  const CoverSources sources = cover_sources(context);
  const auto start_reader = [&](const char* name) {
    return context.supervision.start<caf::detached>({ActorKind::reader, name}, pg_settler_reader,
                                                    context.database_url, sources);
  };
  FrontActors& actors = context.actors;
  actors.settler_reader = start_reader("merchant_reader");
  actors.settler = context.supervision.start<caf::detached>(
      {ActorKind::reconciler, "settler"}, settler,
      SettlerSettings{actors.ledger, actors.intake, start_reader("settler_reader"), sources.records,
                      [&context] { return !context.books.sends_held().empty(); }, context.clock,
                      context.books.restored_at()});
}

}  // namespace settled
