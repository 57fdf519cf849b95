// The resource files.
#pragma once
#include "http/routes.hpp"

namespace settled {

Resource order_resource();
Resource settlement_resource();
Resource transfer_resource();
Resource payment_resource();
Resource payout_resource();
Resource bank_file_resource();
Resource routing_resource();
Resource action_resource();
Resource account_resource();
Resource work_list_resource();
Resource work_queue_resource();
Resource approval_request_resource();
Resource approval_batch_resource();
Resource break_resource();
Resource netting_resource();
Resource netting_run_resource();
Resource merchant_resource();
Resource window_resource();
Resource calendar_resource();
Resource bank_resource();
Resource connector_resource();
Resource connector_change_resource();
Resource exchange_resource();
Resource checklist_resource();
Resource bank_profile_resource();
Resource bank_directory_resource();
Resource incident_resource();
Resource job_resource();
Resource lost_payment_resource();
Resource actor_resource();
Resource cluster_resource();
Resource activity_resource();
Resource overview_resource();
Resource liquidity_resource();
Resource preview_resource();
Resource record_resource();
Resource key_resource();
Resource key_revocation_resource();
Resource client_removal_resource();
Resource control_resource();
Resource own_approval_resource();
Resource event_resource();
Resource session_resource();
Resource provider_resource();
Resource invitation_resource();
Resource passkey_resource();
Resource new_merchant_resource();
Resource refund_resource();
Resource fee_resource();
Resource checkout_resource();
Resource webhook_resource();
Resource bank_history_resource();
Resource health_resource();
Resource document_resource();
Resource report_resource();
Resource daily_report_resource();
Resource statement_resource();
Resource external_settlement_resource();
Resource bulk_resource();
Resource callback_resource();
Resource bank_statement_resource();
Resource reconciliation_resource();
Resource own_transfer_resource();
Resource journal_entry_resource();
Resource cover_resource();
Resource income_resource();
Resource netting_position_resource();
Resource general_ledger_resource();
Resource screening_list_resource();
Resource screening_hit_resource();
Resource customer_resource();
Resource freeze_resource();

/// In the order of the OpenAPI document.
inline constexpr std::array resource_files{order_resource,
                                           settlement_resource,
                                           transfer_resource,
                                           action_resource,
                                           payment_resource,
                                           refund_resource,
                                           fee_resource,
                                           checkout_resource,
                                           payout_resource,
                                           bank_file_resource,
                                           routing_resource,
                                           preview_resource,
                                           activity_resource,
                                           overview_resource,
                                           liquidity_resource,
                                           daily_report_resource,
                                           account_resource,
                                           work_list_resource,
                                           work_queue_resource,
                                           approval_request_resource,
                                           approval_batch_resource,
                                           break_resource,
                                           netting_resource,
                                           netting_run_resource,
                                           netting_position_resource,
                                           merchant_resource,
                                           new_merchant_resource,
                                           window_resource,
                                           calendar_resource,
                                           bank_resource,
                                           connector_resource,
                                           connector_change_resource,
                                           exchange_resource,
                                           checklist_resource,
                                           bank_profile_resource,
                                           bank_directory_resource,
                                           incident_resource,
                                           job_resource,
                                           lost_payment_resource,
                                           actor_resource,
                                           cluster_resource,
                                           record_resource,
                                           key_resource,
                                           key_revocation_resource,
                                           client_removal_resource,
                                           control_resource,
                                           own_approval_resource,
                                           event_resource,
                                           webhook_resource,
                                           health_resource,
                                           document_resource,
                                           session_resource,
                                           provider_resource,
                                           invitation_resource,
                                           passkey_resource,
                                           bank_history_resource,
                                           report_resource,
                                           statement_resource,
                                           external_settlement_resource,
                                           bulk_resource,
                                           callback_resource,
                                           bank_statement_resource,
                                           reconciliation_resource,
                                           own_transfer_resource,
                                           journal_entry_resource,
                                           cover_resource,
                                           general_ledger_resource,
                                           income_resource,
                                           screening_list_resource,
                                           screening_hit_resource,
                                           customer_resource,
                                           freeze_resource};

}  // namespace settled
