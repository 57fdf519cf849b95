// The parts of the program, in the order of their start. Each is one function in a file of this folder.
// It blocks until the next one can begin, or throws. Their actors stop in reverse order.
#pragma once
#include "runtime/parts/context.hpp"

namespace settled {

void migrate_books(PartContext& context);
void make_front(PartContext& context);
void start_ledger(PartContext& context);
void start_readers(PartContext& context);
void wait_for_the_books(PartContext& context);
void start_rails(PartContext& context);
void hold_rails_after_restore(PartContext& context);
void start_intake(PartContext& context);
void start_statements(PartContext& context);
void start_statement_reader(PartContext& context);
void start_settler(PartContext& context);
void start_scheduler(PartContext& context);
void start_figures(PartContext& context);
void wait_for_the_rules(PartContext& context);
void wait_for_the_first_check(PartContext& context);
void start_list_loader(PartContext& context);
void start_hub(PartContext& context);
void start_health(PartContext& context);
void start_bank_watch(PartContext& context);
void start_bulk(PartContext& context);
void start_supervisor(PartContext& context);
void start_connector_manager(PartContext& context);
void start_exchange_log(PartContext& context);
void start_certifier(PartContext& context);
void start_feeds(PartContext& context);
void open_inbound_port(PartContext& context);
void start_payout_reader(PartContext& context);
void start_webhooks(PartContext& context);
void start_nats(PartContext& context);
void start_cluster_view(PartContext& context);
void start_concerns(PartContext& context);
void start_work_queue(PartContext& context);
void start_mailer(PartContext& context);
void start_secret_watch(PartContext& context);
void choose_replica(PartContext& context);
void start_standby_health(PartContext& context);
void open_port(PartContext& context);

/// They take the ledger over.
inline constexpr std::array parts_of_owner{migrate_books,
                                           make_front,
                                           start_ledger,
                                           start_readers,
                                           wait_for_the_books,
                                           start_rails,
                                           hold_rails_after_restore,
                                           start_intake,
                                           start_statements,
                                           start_statement_reader,
                                           start_settler,
                                           start_scheduler,
                                           start_figures,
                                           wait_for_the_rules,
                                           wait_for_the_first_check,
                                           start_list_loader,
                                           start_hub,
                                           start_health,
                                           start_bank_watch,
                                           start_bulk,
                                           start_supervisor,
                                           start_connector_manager,
                                           start_exchange_log,
                                           start_certifier,
                                           start_feeds,
                                           open_inbound_port,
                                           start_payout_reader,
                                           start_webhooks,
                                           start_nats,
                                           start_cluster_view,
                                           start_concerns,
                                           start_work_queue,
                                           start_mailer};
/// What each node of a cluster always has.
inline constexpr std::array parts_of_node{
    start_secret_watch,   choose_replica,      make_front,         start_statement_reader, start_readers,
    start_standby_health, start_payout_reader, start_cluster_view, start_concerns,         open_port};

/// Returns the sum up to which the uploader of a payroll may approve it.
std::int64_t payroll_alone_max(const PartContext& context, Currency currency);
/// Returns its address; empty if it is not open. Payments go on without it.
std::string open_grpc_port(PartContext& context);

}  // namespace settled
